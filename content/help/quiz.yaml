# The daily quiz and practice.

quiz:
  title: Start a daily quiz
  answer: >-
    Invite me to a channel and type `/quiz daily 09:00 weekdays` there, and I'll post one question on each of those days.
    Each channel has its own schedule and scores, and `/quiz` shows what's next.
  buttons: [Schedule: /quiz, Quiz me]
  asked: [how do I set up a daily quiz, how does the quiz work, quiz start, can we run the quiz in several channels,
    how do I enable the question of the day, how do I choose the channel for the quiz, can the quiz go to a different channel,
    do you do trivia, why was there no quiz today, quiz setup, what is the daily quiz, how do I join the quiz,
    can the quiz show up in only one channel, how many people can play the quiz, who can take the quiz,
    how do I move the quiz to another channel, where does the quiz get posted, how do I turn on the quiz]

quiz-time:
  title: Change the quiz's time
  answer: >-
    Say `move the quiz to 10:30`, or set it all anew, as in `/quiz daily 18:00 Europe/Berlin mon,wed,fri`.
    I schedule at most one question a day in a channel.
  buttons: [Schedule: /quiz]
  asked: [how do I change the quiz time, can the quiz be weekly instead of daily, can the quiz skip weekends,
    which time zone does the quiz use, can we get more than one question a day, can you post the quiz twice a day,
    how often is the quiz posted, what time does the question go out, can the quiz run only on certain days,
    our members are in different time zones so when should the quiz post]

quiz-pause:
  title: Pause or stop the quiz
  answer: >-
    `/quiz skip` skips one question, and `/quiz pause` pauses until `/quiz resume`.
    `/quiz off` stops the quiz, and keeps the scores.
  buttons: [Schedule: /quiz]
  asked: [how do I stop the quiz, can I pause the quiz during holidays, how do I turn off the daily question,
    do we lose scores if we stop the quiz, is the quiz optional]

quiz-topics:
  title: The quiz's topics
  answer: >-
    Name the topics after the time, as in `/quiz daily 09:00 availability, security`, and they hold until you change them.
    `/quiz topics` shows which ones this channel gets wrong most.
  buttons: [All topics]
  asked: [can I choose the quiz topics, only do questions on one subject this week, which topics does the quiz cover,
    can we have a themed week, limit the quiz to database or networking questions, what categories of questions are there,
    can the quiz focus on one area, can I exclude a topic from the quiz, can the questions follow the book we are reading,
    can we get questions about a certain technology]

quiz-level:
  title: Easier or harder questions
  answer: >-
    Type `/quiz level easier` or `/quiz level harder` for this channel.
    `/quiz level mixed` brings back all of them.
  keywords: [difficulty]
  asked: [can I change the difficulty, the questions are too hard, the quiz is too easy, are there beginner questions,
    do you have advanced levels, members say the questions are too advanced, how hard is the quiz, is the quiz suitable for juniors]

quiz-now:
  title: A question right now
  answer: >-
    `/quiz now` posts a question for everybody here, and `/quiz now availability hard` posts one of that topic and level.
    There are no timed rounds, so type it again for each question.
  buttons: [Post a question: /quiz now]
  asked: [can you quiz us on a topic, can I trigger a question manually, can we run a live quiz night, post an extra question for the group,
    can we do a round of several questions, can you host a tournament]

practice:
  title: Practise alone
  answer: >-
    `/quiz practice` asks you in private, without counting for the board, and `/quiz practice quorum hard` picks a term and a level.
    `/quiz me` shows your weak topics, and `/quiz mistakes` asks again what you got wrong.
  buttons: [Quiz me, My results: /quiz me]
  asked: [can I practise on my own, how do I see my score, can I do the quiz privately, does practice count for the leaderboard,
    how do I track my progress, can I retry questions I got wrong, do you have flashcards, quiz stats,
    I missed a question so can I catch up, can you dm me the quiz, can I get more questions, can I see old questions,
    can I have a daily question just for me]

quiz-answers:
  title: Answers and when they show
  answer: >-
    Press a letter, and only you see at once whether you were right, with the reason.
    Your first answer counts, and the question's post shows the solution when it closes: with the next daily one, or at the time of `/quiz reveal 16:00`.
  keywords: [reveal, cheat, hint, spoiler]
  asked: [when is the answer revealed, how do I answer the quiz, can I change my answer, how long does a question stay open,
    can people answer twice or cheat, how long do we have to answer, is there a time limit, do you explain the right answer,
    will answers spoil it for others, give me a hint, what happens if I answer wrong, do I type the answer or click,
    can people see each other's answers before they answer, when does the quiz close, is the answer hidden until everyone has voted]

quiz-privacy:
  title: Who sees your answers
  answer: >-
    Only you see which letter you picked, but the board shows your name and score.
    `/quiz privacy off` takes you off the boards.
  keywords: [anonymous, embarrass]
  asked: [can other people see my wrong answers, is the quiz anonymous, can my manager see my quiz score,
    how do I opt out of the leaderboard, are my quiz results private, can I hide my name from the board, can I see who answered what,
    will everyone know if I get it wrong, do I have to take part in the quiz, is my score shown to everyone,
    can I see who has not answered yet, is the quiz used for performance reviews, does anyone see my quiz answers]

board:
  title: Scores and streaks
  answer: >-
    `/quiz board` ranks people by their right answers once three have played, and a streak counts quiz days in a row with any answer.
    You can't reset scores, but the board starts with the last 7 days, and has buttons for 30 days and all time.
  buttons: [Board: /quiz board]
  keywords: [leaderboard, streak, season]
  asked: [is there a leaderboard, how do I reset the scores for a new season, how does scoring work, how do streaks work,
    do I get points for speed, why is the board empty, clear the leaderboard, do you keep score, do I lose my streak on weekends,
    is there a monthly ranking, who gets the point if two people answer, how are ties ranked, does a wrong answer hurt my score,
    how are points counted, can I export the quiz scores, can I turn off the leaderboard, can I remove a member from the leaderboard,
    is the leaderboard per channel or server, can I see who is winning, what happens if I miss a day]

rewards:
  title: Pings, roles and prizes
  answer: >-
    The quiz pings nobody, and I can't give out roles or prizes.
    The first question of each week names who did best, and `/quiz board` has the ranking.
  keywords: [prize, badge, xp, winner]
  asked: [can you ping a role when the quiz is posted, can the winner get a role, are there badges or prizes,
    can you notify everyone of the daily question, do you announce winners, can you give xp or rewards to top scorers,
    can you ping people when the question drops]

quiz-rights:
  title: Who may change the quiz
  answer: >-
    Anybody who may write in a channel can start a quiz there, and then only they or an admin can change it.
    That's a workspace admin on Slack, and anybody with **Manage Server** on Discord.
  asked: [can I stop regular members from changing the quiz, who can change the quiz settings, can only mods control the quiz,
    do I need to be admin to set up the quiz, restrict quiz commands to moderators, can anyone turn off the quiz]

own-questions:
  title: Add your own questions
  answer: >-
    You can't add your own questions in chat.
    Whoever runs me can add them as files, in a folder that `CONTENT_DIRS` names.
  asked: [can I add my own questions, can we write custom quiz questions, can members submit questions, upload a question bank,
    can the quiz ask about our own systems or incidents, how do I edit a quiz question, add our own question to the quiz]

question-bank:
  title: How many questions there are
  answer: >-
    I have over 450 multiple-choice questions on distributed systems and reliability.
    A channel gets each one of its level and topics before any repeats.
  buttons: [Quiz me]
  asked: [how many questions do you have, do questions repeat, will we run out of questions, what kind of questions are in the quiz,
    is the quiz multiple choice]
