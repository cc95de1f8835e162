stages:
- approach: Decoding a change into an item makes absent fields look like zeros, which `omitempty` then drops. Use pointer fields, or decode onto
    a copy of the old item. Special-casing the discount misses other zero values. Groups and copies need the fix, too.
  facts:
  - question: What does null mean in a change?
    answer: A field that's null keeps its value.
    phrasings:
    - Does null clear a field?
    - Is null allowed?
  - question: Which discounts are valid?
    answer: A discount is from 0 to 90. One outside that range gets 422.
    phrasings:
    - Is there a maximum discount?
    - What if the discount is too high?
  - question: Can a failed request change anything?
    answer: A request that fails changes nothing.
    phrasings:
    - Are requests atomic?
    - What's saved after an error?
  followUps:
  - question: What else did this bug break?
    answer: You couldn't set the stock or price to zero, clear a note, or unhide an item.
  - question: Why not decode straight onto the stored item?
    answer: A decoding or validation error could leave it partly changed. I'd validate a copy before storing it.
