@param onsite.app.career.applications.BoardView view
<form method="post" action="/applications" class="fields adding" data-once>
  @template.platform.html.field(form = view.adding(), name = "company", label = "Company", list = "companies")
  @template.platform.html.field(form = view.adding(), name = "role", label = "Role", example = "Backend Engineer")
  @template.platform.html.field(form = view.adding(), name = "on", label = "Applied on")
  @template.platform.html.field(form = view.adding(), name = "link", label = "Link to the posting", length = 4000)
  <button class="${view.next().isEmpty() ? "primary" : null}">Add application</button>
  <datalist id="companies">@for(var company : view.companies())<option value="${company}"></option>@endfor</datalist>
</form>
<p class="hint-line"><a href="/welcome">Add an interview</a> · <a href="/applications/import">Paste or import a list</a></p>
