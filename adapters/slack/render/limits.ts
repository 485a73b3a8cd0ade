// The sizes that Slack accepts. Sources: [blocks] docs.slack.dev/reference/block-kit/blocks (each block's page),
// [views] docs.slack.dev/reference/views, [post] docs.slack.dev/reference/methods/chat.postMessage, [charts]
// docs.slack.dev/changelog/2026/06/16/block-kit-data-visualization-block, [manifest] docs.slack.dev/reference/app-manifest.
// "measured" marks what isn't documented.

export const LIMITS = {
  blocks: { message: 50, modal: 100, home: 100 }, // [blocks]
  header: 150, // [blocks] plain text
  sectionText: 3000, // [blocks]; kept for each piece of rich text too, which has no documented limit
  contextElements: 10, // [blocks]
  contextText: 3000, // [blocks] of each element
  buttonsInBlock: 25, // [blocks]
  buttonText: 75, // [blocks]
  buttonValue: 2000, // [blocks]
  actionId: 255, // [blocks]
  options: 100, // [blocks] of a menu
  checkboxes: 10, // [blocks] in one input
  optionText: 75, // [blocks] label and description each
  tables: 1, // [blocks] a message has one table
  tableRows: 100, // [blocks]
  tableColumns: 20, // [blocks]
  tableCharacters: 10_000, // [blocks] over all cells
  fileAlt: 1000, // docs.slack.dev/reference/methods/files.getUploadURLExternal
  charts: 2, // [charts]
  chartTitle: 50, // [charts]
  chartLabel: 20, // [charts]
  chartPoints: 20, // [charts]
  chartSeries: 6, // measured: documented as 12, refused above 6
  messageCharacters: 12_000, // measured: msg_blocks_too_long near 13,200 characters of block text (slackapi/bolt-js#2509)
  text: 40_000, // [post]
  updatedText: 4000, // docs.slack.dev/reference/methods/chat.update
  codeColumns: 60, // estimated: a modal wraps wider code blocks
  modalTitle: 24, // [views]
  metadata: 3000, // [views]
  trail: 25, // tokens that fit into the metadata
  inputLabel: 2000, // [views]
  placeholder: 150, // [views]
  commandDescription: 2000, // [manifest]
} as const
