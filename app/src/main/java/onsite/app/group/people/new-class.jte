@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.platform.html.Form view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections accounts" data-once>
  <header>
    <p class="trail"><a href="/teaching">Teaching</a></p>
    <h1>New class</h1>
    <p class="lead">Each class gets its own assignments. Name it first, and then add people.</p>
  </header>
  <form method="post" action="/teaching/classes">
    @template.group.people.input(form = view, name = "name", label = "Class name", fill = "off")
    <div class="row"><button class="primary big">Create the class</button></div>
  </form>
</div>
`)
