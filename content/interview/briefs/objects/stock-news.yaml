stages:
- approach: Route every stock change through one method that passes old and new quantities to listeners in order. Common mistakes are forgetting
    inventory counts and checking only the new quantity, which repeats alerts.
- approach: Register one more listener, last, that fires when stock crosses from at most 20 to above 20. Common mistakes are firing at exactly
    20 and on every further delivery.
  followUps:
  - question: What if a listener throws?
    answer: I'd log it and notify the rest, so a failed alert doesn't stop a sale.
  - question: What if the website is a separate service?
    answer: I'd save the event together with the change, and publish it to a queue afterward.
