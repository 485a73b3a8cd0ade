// The phrases that templates share. Every plain form may start with <opening> and end with <closing>.

export const PHRASES: Readonly<Record<string, string>> = {
  opening: '[(ok|okay|so|yes|and|hey|fyi) [,]] [(can|could) you] [please|pls]',
  closing: '[,] (please|pls|thanks)',
  sorry: '(no|nope|sorry|oops|actually|correction) [,|:]',
  we: '({service}|we)',
  on: '(on|for|against) {service}',
  it: '(it|that [one]|the (outage|incident)|the (first|second|third|last|earlier|later) (one|outage|incident)|(#|incident) {number})',
  long: '([about] {length}|[from|between] {range})',
  when: '[,] ([on] {day}|[at|on|from] {moment})',
  users: '{share} [of [the|our] (users|customers|requests|traffic)]',
  details: '[<when>] [(,|at) <users>] [, planned]',
  left: "(,|.) (what's|what is|how much [budget] is) left [?]",
  action: '(action [item] [#] {number}|the (first|second|third|last) action [item])',
  reword: '((change|reword|update|correct|edit) <line> to [say]|replace <line> with)',
  line: '(<action>|[the|that|this] {label})',
  late: '(overdue|late|past [their] due [date|day])',
  led: "({person} (is|was)|I (am|was|'m)) [the] (IC|lead|incident (commander|lead))",
  quiz: 'the [daily] quiz',
  wish: "(I (want|need|would like) to|I wanna|I'd like to|let me|let's|can I|could I|help me)",
  give: "((give|ask|send|throw) me|gimme|hit me with|(can|could) I (have|get)|I (want|need|would like)|I'd like)",
  questions:
    '[{count}|a|an|some|a few|a couple of|another] [more] [quick] [{level}] [{subjects}] [quiz|practice|interview] (question|questions|quiz) [in a row]',
  about: '(on|about|of|regarding) ({that}|[the] {subjects})',
  'how-hard': '[,] [and|but] [make (it|them)|with|only|at] {level} [one|ones|questions|level|mode] [only]',
}
