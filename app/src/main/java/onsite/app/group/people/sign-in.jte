@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.SignInPages.SignIn view
@template.group.people.door(
    chrome = chrome,
    lead = view.left() ? "Your account and your journal are deleted. Good luck with your interviews!" : "Welcome back to " + chrome.visitor().group().orElseThrow().name() + ".",
    note = "New here? Open the link in your invitation.",
    content = @`
@if(view.left())<p><a href="/sign-in">Sign in to another account</a></p>@else
<form method="post" action="/sign-in">
  <input type="hidden" name="next" value="${view.next()}">
  @template.group.people.provider(provider = view.provider())
  @template.group.people.input(form = view.form(), name = "email", label = "Email", fill = "username")
  @template.group.people.input(
      form = view.form(),
      name = "password",
      label = "Password",
      fill = "current-password",
      hint = "Forgot it? Ask an administrator for a link to reset it.")
  <button class="${view.provider().isEmpty() ? "primary" : null} big">Sign in</button>
</form>
@endif
`)
