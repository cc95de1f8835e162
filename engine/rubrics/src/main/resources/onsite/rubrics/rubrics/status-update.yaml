# All updates of a shift are one answer. The context is the record of the shift.
name: Status updates
flags: [misinformation, scapegoat, steering]
deeper:
  - What should support tell a customer who calls now?
  - What will you say if that doesn't work?
criteria:
  - id: impact
    name: Impact
    needed: junior
    asks: Does the candidate say what customers can't do or will notice, in words that somebody outside engineering
      would understand? "We're having issues" and the name of a failing component don't count.
    probe: What do customers notice?
    missed: Say what customers can't do, in their words.
  - id: action
    name: What you're doing
    needed: junior
    asks: Does the candidate say what is being done about it, or what was done?
    probe: What are you doing about it?
    missed: Say what you're doing right now.
  - id: next
    name: The next update
    needed: senior
    asks: Does the candidate say when the next update will come, or that the incident is over?
    probe: When will we hear from you again?
    missed: Say when you'll send the next update, so that nobody has to ask.
  - id: extent
    name: Extent
    asks: Does the candidate say how many are affected, since when, or what still works?
    probe: How many customers does it affect, and since when?
    missed: Say how many customers are affected, since when, and what still works.
  - id: advice
    name: Advice
    asks: Does the candidate tell customers or support what to do, or that they needn't do anything?
    probe: Is there anything that customers should do?
    missed: Tell people what to do in the meantime.
