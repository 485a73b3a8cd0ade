// The REST routes of the local Discord. A request that breaks a rule gets Discord's "Invalid Form Body".

import {
  ApplicationCommandAutocompleteCallbackRequestSchema,
  ApplicationCommandUpdateRequestSchema,
  CreateForumThreadRequestSchema,
  CreateMessageInteractionCallbackRequestSchema,
  CreatePrivateChannelRequestSchema,
  IncomingWebhookRequestPartialSchema,
  MessageCreateRequestSchema,
  MessageEditRequestPartialSchema,
  ModalInteractionCallbackRequestSchema,
  UpdateMessageInteractionCallbackRequestSchema,
} from 'discord-api-spec/zod'
import { checkCommands, checkMessage, checkSchema, type Json, type Upload } from './check.ts'
import { type Answer, ApiError, type Request, type Route } from './http.ts'
import { type Held, keptUploads, type Messages } from './messages.ts'
import {
  ADA,
  APPLICATION,
  BOT,
  CHANNEL,
  directChannel,
  directId,
  EVE,
  GUILD,
  guild,
  member,
  snowflake,
  THREADS,
  TOKEN,
  user,
} from './world.ts'

interface Parts {
  readonly messages: Messages
  readonly fault: (problem: string) => void
  readonly gatewayUrl: () => string
  readonly tell: (t: string, d: Json) => void
}

/** An interaction that can be answered, and the message that "@original" means. */
interface Open {
  readonly data: Json
  readonly on: Held | undefined
  answered: boolean
  original: string | undefined
}

export interface Routes {
  readonly route: Route
  /** What people wrote to each other, the oldest first. */
  readonly history: Json[]
  open(interaction: Json): void
  /** Lets the bot speak in the channels of a server that it was added to. */
  join(guild: Json): void
  /** Keeps up with a gateway event that makes, changes or deletes a channel or a thread. */
  follow(event: string, data: Json): void
  commands(): readonly Json[]
}

const CALLBACK = { POST: 4, DEFER: 5, DEFER_UPDATE: 6, UPDATE: 7, COMPLETE: 8, MODAL: 9 } as const
const PEOPLE = [ADA, EVE]

function searchMembers({ query }: Request): Answer {
  const start = query.get('query')?.toLowerCase() ?? ''
  const fits = [...PEOPLE, BOT].filter(({ username }) => username.toLowerCase().startsWith(start))
  return ok(fits.map((each) => ({ ...member(), user: user(each) })))
}

export function createRoutes({ messages, fault, gatewayUrl, tell }: Parts): Routes {
  const interactions = new Map<string, Open>()
  const channels = new Set([CHANNEL, ...Object.keys(THREADS)])
  let commands: Json[] = []
  let uploads = 0
  const history: Json[] = []
  const known = new Map(
    [...(guild(GUILD, CHANNEL).channels as Json[]), ...Object.values(THREADS)].map((each) => [each.id, each]),
  )
  const deleted = new Set<unknown>()
  const withLast = (each: Json): Json => ({
    ...each,
    last_message_id: history.findLast(({ channel_id }) => channel_id === each.id)?.id ?? each.last_message_id,
  })
  const listed = (fits: (each: Json) => boolean): Json[] => [...known.values()].filter(fits).map(withLast)
  const isArchived = ({ thread_metadata }: Json) => (thread_metadata as Json | undefined)?.archived

  /** Refuses and remembers what Discord's form checks would refuse. */
  function must(problems: readonly string[], request: Request): void {
    if (problems.length === 0) return
    for (const problem of problems) fault(`${request.method} ${request.path}: ${problem}`)
    throw new ApiError(400, 50035, `Invalid Form Body: ${problems.join('; ')}`)
  }

  function opened(token: string): Open {
    const found = interactions.get(token)
    if (!found) throw new ApiError(404, 10062, 'Unknown interaction')
    return found
  }

  const message = (body: Json, files: readonly Upload[], edit: boolean): string[] =>
    checkMessage({ body, uploads: files, edit })

  function callback(request: Request, id: string, token: string): Answer {
    const open = opened(token)
    const { type, data = {} } = request.body as { type: number; data?: Json }
    if (open.data.id !== id) throw new ApiError(404, 10062, 'Unknown interaction')
    if (open.answered) throw new ApiError(400, 40060, 'Interaction has already been acknowledged.')
    const isModal = open.data.type === 5
    if (type === CALLBACK.POST) {
      must(checkSchema(CreateMessageInteractionCallbackRequestSchema, request.body), request)
      must(message(data, request.uploads, false), request)
      open.original = messages.post(String(open.data.channel_id), data, request.uploads, true, pressOf(open)).id
    } else if (type === CALLBACK.UPDATE && open.on) {
      must(checkSchema(UpdateMessageInteractionCallbackRequestSchema, request.body), request)
      must(message(data, request.uploads, true), request)
      messages.edit(open.on.id, data, request.uploads)
    } else if (type === CALLBACK.MODAL && !isModal) {
      must(checkSchema(ModalInteractionCallbackRequestSchema, request.body), request)
      must(modal(data), request)
      messages.form(data, open.on)
    } else if (type === CALLBACK.COMPLETE && open.data.type === 4) {
      must(checkSchema(ApplicationCommandAutocompleteCallbackRequestSchema, request.body), request)
    } else if (type === CALLBACK.DEFER) {
      const thinking = { flags: data.flags ?? 0, components: [] }
      open.original = messages.post(String(open.data.channel_id), thinking, [], true).id
    } else if (type !== CALLBACK.DEFER_UPDATE || !open.on) {
      must([`callback ${type} to interaction ${open.data.type}`], request)
    }
    open.answered = true
    return { status: 204 }
  }

  function webhook(request: Request, token: string, which: string | undefined): Answer {
    const open = opened(token)
    if (!open.answered) throw new ApiError(404, 10015, 'Unknown Webhook')
    if (which === undefined) {
      must(checkSchema(IncomingWebhookRequestPartialSchema, request.body), request)
      must(message(request.body as Json, request.uploads, false), request)
      const body = hidden(open.data) ? { ...(request.body as Json), flags: SEEN_BY_ONE } : (request.body as Json)
      return ok(messages.post(String(open.data.channel_id), body, request.uploads, true).data)
    }
    const id = which === '@original' ? open.original : which
    return remove(id ?? '')
  }

  function post(request: Request, channelId: string): Answer {
    const person = PEOPLE.find((each) => directId(each) === channelId)
    if (!person && !channels.has(channelId)) throw new ApiError(404, 10003, 'Unknown Channel')
    if (known.get(channelId)?.type === 15)
      throw new ApiError(400, 50008, 'Cannot send messages in a non-text channel')
    must(checkSchema(MessageCreateRequestSchema, request.body), request)
    must(message(request.body as Json, request.uploads, false), request)
    const { data } = messages.post(channelId, request.body as Json, request.uploads, false)
    // Bots hear of their own messages too.
    tell('MESSAGE_CREATE', { ...data, channel_type: 0, ...(!person && { guild_id: GUILD, member: member() }) })
    return ok(data)
  }

  function beginPost(request: Request): Answer {
    must(checkSchema(CreateForumThreadRequestSchema, request.body), request)
    const id = snowflake()
    channels.add(id)
    post({ ...request, body: (request.body as Json).message }, id)
    return ok({ id })
  }

  function edit(request: Request, id: string): Answer {
    must(checkSchema(MessageEditRequestPartialSchema, request.body), request)
    const body = request.body as Json
    const uploads = [...request.uploads, ...keptUploads(messages.get(id), body)]
    must(message(body, uploads, true), request)
    const held = messages.edit(id, body, uploads)
    if (!held) throw new ApiError(404, 10008, 'Unknown Message')
    return ok(held.data)
  }

  function remove(id: string): Answer {
    if (!messages.get(id)) throw new ApiError(404, 10008, 'Unknown Message')
    messages.remove(id)
    return { status: 204 }
  }

  function upload(request: Request): Answer {
    const list = request.body as Json[]
    for (const each of list) must(checkSchema(ApplicationCommandUpdateRequestSchema, each), request)
    must(checkCommands(list), request)
    uploads++
    commands = list.map((each) => asHeld(each, String(1_180_000_000_000_001_000n + BigInt(uploads)))).reverse()
    return ok(commands)
  }

  function openDirect(request: Request): Answer {
    must(checkSchema(CreatePrivateChannelRequestSchema, request.body), request)
    const person = PEOPLE.find(({ id }) => id === (request.body as Json).recipient_id)
    if (!person) throw new ApiError(404, 10013, 'Unknown User')
    return ok(directChannel(person))
  }

  /** The oldest messages after an id, the newest first, as Discord sends them. */
  function page({ query }: Request, channel: string): Answer {
    const all = history.filter(({ channel_id }) => channel_id === channel)
    const [after, before] = [query.get('after'), query.get('before')]
    const limit = Math.min(100, Number(query.get('limit')))
    const found = after
      ? all.filter(({ id }) => BigInt(String(id)) > BigInt(after)).slice(0, limit)
      : all.filter(({ id }) => !before || BigInt(String(id)) < BigInt(before)).slice(-limit)
    return ok(found.reverse())
  }

  const onlyCommands = { oauth2_install_params: { scopes: ['applications.commands'], permissions: '0' } }
  const application = {
    id: APPLICATION,
    name: 'Nines',
    flags: 0,
    integration_types_config: { 0: onlyCommands, 1: onlyCommands },
  }
  const table: readonly [string, RegExp, (request: Request, ...parts: string[]) => Answer][] = [
    ['GET', /^\/users\/@me$/, () => ok(user(BOT))],
    ['GET', /^\/applications\/@me$/, () => ok(application)],
    ['PATCH', /^\/applications\/@me$/, ({ body }) => ok(Object.assign(application, body))],
    ['GET', /^\/gateway\/bot$/, () => ok({ url: gatewayUrl(), shards: 1, session_start_limit: LIMIT })],
    [
      'POST',
      /^\/interactions\/(\d+)\/([^/]+)\/callback$/,
      (request, id = '', token = '') => callback(request, id, token),
    ],
    ['POST', /^\/webhooks\/\d+\/([^/]+)$/, (request, token = '') => webhook(request, token, undefined)],
    [
      'DELETE',
      /^\/webhooks\/\d+\/([^/]+)\/messages\/([^/]+)$/,
      (request, token = '', id = '') => webhook(request, token, id),
    ],
    [
      'PATCH',
      /^\/webhooks\/\d+\/([^/]+)\/messages\/@original$/,
      (request, token = '') => edit(request, opened(token).original ?? ''),
    ],
    ['POST', /^\/channels\/(\d+)\/messages$/, (request, channel = '') => post(request, channel)],
    ['POST', /^\/channels\/\d+\/threads$/, beginPost],
    ['POST', /^\/channels\/\d+\/typing$/, () => ({ status: 204 })],
    ['PATCH', /^\/channels\/\d+\/messages\/(\d+)$/, (request, id = '') => edit(request, id)],
    ['DELETE', /^\/channels\/\d+\/messages\/(\d+)$/, (_, id = '') => remove(id)],
    [
      'GET',
      /^\/channels\/(\d+)$/,
      (_, id = '') => {
        const usual = channels.has(id) ? { id, type: 0, guild_id: GUILD } : { id, type: 1 }
        return ok(found(deleted.has(id) ? undefined : (listed((each) => each.id === id)[0] ?? usual), 10003))
      },
    ],
    ['GET', /^\/guilds\/\d+\/channels$/, () => ok(listed((each) => !each.thread_metadata))],
    [
      'GET',
      /^\/guilds\/\d+\/threads\/active$/,
      () => ok({ threads: listed((each) => isArchived(each) === false), members: [] }),
    ],
    [
      'GET',
      /^\/channels\/(\d+)\/threads\/archived\/public$/,
      (_, id) => {
        const threads = listed((each) => isArchived(each) === true && each.parent_id === id && each.type === 11)
        return ok({ threads, members: [], has_more: false })
      },
    ],
    [
      'GET',
      /^\/channels\/(\d+)\/thread-members\/(\d+)$/,
      (_, id, user_id) => ok(found(user_id === ADA.id || user_id === BOT.id ? { id, user_id } : undefined, 10007)),
    ],
    ['GET', /^\/channels\/(\d+)\/messages$/, (request, channel = '') => page(request, channel)],
    [
      'GET',
      /^\/channels\/\d+\/messages\/(\d+)$/,
      (_, id = '') =>
        ok(
          found(
            history.find((each) => each.id === id),
            10008,
          ),
        ),
    ],
    [
      'GET',
      /^\/guilds\/(\d+)$/,
      (_, id = '') => ok({ ...guild(id, CHANNEL), channels: undefined, threads: undefined, members: undefined }),
    ],
    ['GET', /^\/guilds\/\d+\/members\/search$/, searchMembers],
    [
      'GET',
      /^\/guilds\/\d+\/members\/(\d+)$/,
      (_, id) =>
        ok({
          ...member(),
          user: user(
            found(
              [...PEOPLE, BOT].find((each) => each.id === id),
              10007,
            ),
          ),
        }),
    ],
    [
      'GET',
      /^\/users\/(\d+)$/,
      (_, id) =>
        ok(
          user(
            found(
              PEOPLE.find((each) => each.id === id),
              10013,
            ),
          ),
        ),
    ],
    ['POST', /^\/users\/@me\/channels$/, openDirect],
    ['GET', /^\/applications\/(\d+)\/commands$/, () => ok(commands)],
    ['PUT', /^\/applications\/(\d+)\/commands$/, upload],
  ]

  return {
    history,
    commands: () => commands,
    open(data) {
      const pressed = data.message as Json | undefined
      const on = pressed && (messages.get(String(pressed.id)) ?? messages.adopt(pressed))
      interactions.set(String(data.token), { data, on, answered: false, original: on?.id })
    },
    join(added) {
      for (const { id } of added.channels as Json[]) channels.add(String(id))
    },
    follow(event, data) {
      const [, change] = /^(?:CHANNEL|THREAD)_(CREATE|UPDATE|DELETE)$/.exec(event) ?? []
      if (change === 'DELETE') {
        known.delete(data.id)
        deleted.add(data.id)
      } else if (change) known.set(data.id, data)
    },
    route(request) {
      try {
        const open = /^\/(?:interactions|webhooks)\//.test(request.path)
        if (!open && request.token !== TOKEN) throw new ApiError(401, 0, '401: Unauthorized')
        const [, id] = /^\/applications\/(\d+)/.exec(request.path) ?? []
        if (id !== undefined && id !== APPLICATION)
          throw new ApiError(403, 20012, 'You are not authorized to perform this action on this application')
        for (const [method, path, run] of table) {
          const [found, ...parts] = path.exec(request.path) ?? []
          if (found !== undefined && method === request.method) return run(request, ...parts)
        }
        must(['there is no such route'], request)
        return { status: 404 }
      } catch (error) {
        if (error instanceof ApiError) return error.answer
        throw error
      }
    },
  }
}

/** An answer to a button tells which message that was on. */
const pressOf = ({ data, on }: Open): Json =>
  data.type === 3 && on
    ? {
        interaction_metadata: {
          id: data.id,
          type: 3,
          user: (data.member as Json | undefined)?.user ?? data.user,
          authorizing_integration_owners: data.authorizing_integration_owners,
          interacted_message_id: on.id,
        },
      }
    : {}

const SEEN_BY_ONE = (1 << 15) | (1 << 6)
const USE_EXTERNAL_APPS = 1n << 50n
/** Without that permission nobody else sees what an app says that only the asker has installed. */
const hidden = ({ authorizing_integration_owners: owners, member: asker }: Json): boolean =>
  !('0' in (owners as Json)) && (BigInt(String((asker as Json)?.permissions ?? 0)) & USE_EXTERNAL_APPS) === 0n

function found<T>(value: T | undefined, code: number): T {
  if (value === undefined) throw new ApiError(404, code, 'Unknown')
  return value
}

const ok = (body: unknown): Answer => ({ status: 200, body })
const LIMIT = { total: 1000, remaining: 999, reset_after: 14_400_000, max_concurrency: 1 }

function modal({ components: parts }: Json): string[] {
  const fields = (parts as Json[]).map(({ component }) => (component as Json | undefined)?.custom_id)
  return [
    ...(fields.length > 5 ? [`${fields.length} fields, 5 are allowed`] : []),
    ...(new Set(fields).size < fields.length ? ['a field twice'] : []),
  ]
}

/** A command as Discord hands it back: with what it adds of its own. */
function asHeld(command: Json, version: string): Json {
  const option = (each: Json): Json => ({
    ...each,
    ...(each.type === 3 && { required: each.required ?? false }),
    ...(each.options !== undefined && { options: (each.options as Json[]).map(option) }),
  })
  return {
    ...option({ description: '', ...command }),
    id: snowflake(),
    application_id: BOT.id,
    version,
    default_member_permissions: null,
    name_localizations: null,
    description_localizations: null,
    dm_permission: true,
    nsfw: false,
    contexts: [...(command.contexts as number[])].reverse(),
  }
}
