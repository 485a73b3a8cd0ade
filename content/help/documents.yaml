# The team's own postmortems and runbooks.

search:
  title: Search your documents
  answer: >-
    Ask me a question or paste an error, or type `/nines search too many open cursors`.
    I search the postmortems, runbooks and incidents that your team has given me, and say where the answer comes from.
  asked: [can you search our runbooks, how do I search our postmortems, can you answer from our documents,
    can I paste an error to look it up, do you know our runbooks, how does your search work, do you use embeddings or a vector database,
    do you say which document you used]

runbook:
  title: Find an alert's runbook
  answer: >-
    Choose **Find the runbook** in the alert's menu, paste the alert, or ask under it if I may read threads.
    I go by its link and then by its exact name, and name earlier incidents with it.
  asked: [can you find the runbook for an alert, what does find the runbook do, how do you match alerts to runbooks,
    can you show a runbook under an alert]

folder:
  title: Connect a folder
  answer: >-
    Whoever runs me can point `NINES_DOCS_DIR` at a folder of Markdown, text, HTML, Word or PDF files, such as a git checkout, and I see changes within a minute.
    I don't connect to Confluence, Notion or Google Drive, so export those into it.
  keywords: [confluence, notion, sharepoint, wiki, folder]
  asked: [can you read our wiki, our postmortems are in confluence, can you index a git repo, how do I point you at our docs,
    do you sync with notion or google drive, which file formats can you read, can you read pdfs or word files, our runbooks live in github,
    do you notice when a document changes]

upload:
  title: Import postmortems
  answer: >-
    Mention me with up to ten Markdown, text or HTML files and say "import this", and I'll keep them whole and answer from them.
    `/nines documents` lists what I can read here, and lets you remove an upload.
  buttons: [Our documents: /nines documents]
  keywords: [upload]
  asked: [can I import our old postmortems, how do I add runbooks, can I upload a document, how do I give you our past postmortems,
    which documents do you have, how do I delete a document, can you learn from our old postmortems, how do I update a runbook that I uploaded,
    we have years of postmortems so how do I get them in, can I attach a file]

publish:
  title: Publish a review
  answer: >-
    Press **Publish** under a review's postmortem, or type `/slo publish`, and everybody in the workspace but guests can find that postmortem.
    I ask first, also log its exact incidents and tell their teams, and `/nines documents` lets you remove it again.
  keywords: [publish, unpublish]
  asked: [how do I publish a postmortem, how do I share a review with other teams, what does publish do, can other channels find this review,
    how do I share the postmortem with the whole company, how do I unpublish a review]

owed:
  title: Owed postmortems
  answer: >-
    `/slo incidents missing=postmortem` lists the outages that still owe one, for 20% of a budget, SEV0 to SEV2 or P0 to P2.
    Publish it, or say why it needs none with `/slo waive 1 it was a drill`.
  buttons: [Owed postmortems: /slo incidents missing=postmortem]
  keywords: [owed, waive]
  asked: [what's owed, which postmortems are owed, which postmortems are missing, who still owes a postmortem, are any postmortems outstanding,
    which incidents have no postmortem yet, how do I waive a postmortem, this outage needs no postmortem]
