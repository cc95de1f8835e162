@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.SignInPages.Reset view
@template.group.people.door(chrome = chrome, lead = "For " + view.email() + ". This signs you out everywhere else.", content = @`
<form method="post">
  <input hidden autocomplete="username" value="${view.email()}">
  @template.group.people.new-password(form = view.form(), label = "New password")
  <button class="primary big">Save and sign in</button>
</form>
`)
