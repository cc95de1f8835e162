@param onsite.app.platform.registry.Recommendation next
@param String size = ""
@param String id = "next"
@param boolean first = false
@param gg.jte.Content also = null
@template.platform.html.panel(
    eyebrow = first ? "Start here" : "Up next",
    note = next.aside(),
    title = next.title(),
    text = next.text(),
    sketch = next.sketch(),
    size = size,
    id = id,
    actions = @`
  @template.platform.registry.start(next = next, label = next.button())
  @if(also != null)${also}@endif
`)
