@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.SignInPages.Join view
@template.group.people.door(chrome = chrome, lead = view.invited(), note = "This invitation works once, until " + view.until() + ".", content = @`
@if(view.student().isPresent())
<form method="post"><button class="primary big" name="enroll" value="yes">Join the class as ${view.student().get().name()}</button></form>
@else
<form method="post">
  @if(view.toClass())<p>If you already have an account, <a href="/sign-in">sign in</a> and open this link again.</p>@endif
  @template.group.people.provider(provider = view.provider())
  @template.group.people.input(form = view.form(), name = "name", label = "Your name", fill = "name")
  @template.group.people.input(form = view.form(), name = "email", label = "Email", fill = "username", hint = "You sign in with it. Onsite sends no mail.")
  @template.group.people.new-password(form = view.form(), label = "Password")
  <button class="${view.provider().isEmpty() ? "primary" : null} big">Join</button>
</form>
@endif
`)
