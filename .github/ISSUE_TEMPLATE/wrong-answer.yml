name: A wrong answer
description: Nines gave a wrong figure, misread a message, or showed the wrong document.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Anybody can read this, so take out secrets and names. For a vulnerability, see SECURITY.md instead.
  - type: textarea
    id: messages
    attributes:
      label: What did you type?
      description: Add the thread's earlier messages and the saved SLO. If there's a time in it, add the day and your time zone.
      render: text
    validations:
      required: true
  - type: textarea
    id: reply
    attributes:
      label: What did Nines reply?
      render: text
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What's the right answer?
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Which version is it?
      description: '`nines --version` prints it.'
    validations:
      required: true
  - type: dropdown
    id: platform
    attributes:
      label: Where did you ask?
      options: [Slack, Discord, The terminal]
  - type: input
    id: model
    attributes:
      label: Which language model is set, if any?
  - type: textarea
    id: explanation
    attributes:
      label: How did it read the sentence?
      description: If you can, paste what `nines ask --explain "your sentence"` prints.
      render: text
