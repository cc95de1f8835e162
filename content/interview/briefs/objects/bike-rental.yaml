stages:
- approach: 'Build vehicles in one factory that renting, swapping, and quoting all use. A table of recipes works, too. Keep numbering in the shop:
    a common mistake lets a quote use up a number.'
- approach: Add one tandem recipe to the factory, and leave its callers alone. Copying another recipe often leaves out the second helmet or brings
    along the kayak's two-hour minimum.
  followUps:
  - question: What if each shop sets its own prices?
    answer: I'd give each shop its own factory object with a price list.
  - question: When would you use a builder instead?
    answer: When callers choose among many optional parts. Here, the shop decides what's included.
