@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.study.lists.SearchView view
@template.platform.web.layout(chrome = chrome, script = "list.js", content = @`
<div class="page found" id="results">
  <h1 id="count">${view.title()}</h1>
  @if(!view.meant().equals(view.typed()))<p class="lead">You typed “${view.typed()}”.</p>@endif
  @if(view.partial())<p class="lead">Search by meaning is still getting ready. Reload in a few seconds for more results.</p>@endif
  @if(view.groups().isEmpty())
  @template.platform.html.empty(
      title = view.typed().isEmpty() ? "What are you looking for?" : view.typed().contains(" ") ? "Try fewer words" : "Try another word",
      text = "Search by name, topic, company or LeetCode number.",
      action = "Browse all exercises",
      address = "/practice")
  @else
  <div class="folds">
    @for(var group : view.groups())
    @template.platform.html.fold(
        title = group.name(),
        note = String.valueOf(group.page().total()),
        open = group.open(),
        id = group.id(),
        content = @`@template.study.lists.some(page = group.page(), name = group.name(), most = 5)`)
    @endfor
  </div>
  @endif
  @template.study.lists.paste-offer(text = view.typed())
</div>
`)
