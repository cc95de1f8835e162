@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param onsite.app.group.teaching.TeacherPages.Moving view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow teaching">
  <h1>${view.assignment().title()}</h1>
  <p class="lead">@if(view.isPlan())People who use this plan keep the old date until they accept the new one.@else What people have done so far still counts.@endif</p>
  <form method="post" action="/teaching/${view.assignment().n()}/due" novalidate>
    <div class="fields">@template.platform.html.field(form = view.form(), name = "due", label = "Due date", example = "Friday")</div>
    <button class="primary big">Change the date</button>
  </form>
</div>
`)
