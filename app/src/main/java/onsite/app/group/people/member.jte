@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.MemberPages.One view
!{var member = view.member();}
!{String path = "/people/" + member.id();}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections accounts" data-once>
  <header>
    <p class="trail"><a href="/people">People</a></p>
    <h1>${member.name()}</h1>
    <p class="lead">${member.email().map(email -> "Signs in as " + email).orElse("Uses single sign-on")}.</p>
  </header>
  @if(!view.link().isEmpty())@template.group.people.secret(
      page = path,
      title = "Send this link to " + member.name(),
      text = view.link(),
      hint = "It works once, for 2 days. Whoever has it gets the account.")@endif
  <form method="post" action="${path}/role">
    @template.group.people.roles(chosen = member.role())
    <div class="row"><button>Change the role</button></div>
  </form>
  <div class="folds">
    @if(member.email().isPresent())
    @template.platform.html.fold(title = "Correct the email", open = view.form().hasComplaints(), content = @`
    <form class="inside" method="post" action="${path}/email">
      @template.group.people.input(form = view.form(), name = "email", label = "Email", fill = "off", hint = "The password stays the same.")
      <div class="row"><button>Change the email</button></div>
    </form>`)
    @template.platform.html.fold(title = "Reset the password", content = @`
    <form class="inside" method="post" action="${path}/reset">
      <p>You get a link where ${member.name()} can choose a new one. The old password works until then, but earlier links stop working.</p>
      <div class="row"><button>Create a link</button></div>
    </form>`)
    @endif
    @template.platform.html.fold(title = "Remove from the group", content = @`
    <form class="inside" method="post" action="${path}/remove">
      <p>This deletes the account and its journal for good. Give ${member.name()} a chance to download their data first.</p>
      @if(member.role() != onsite.app.platform.web.Role.MEMBER)<p>The invitations that they sent to members keep working until you withdraw them.</p>@endif
      <div class="field"><label for="confirmation">Type their name to confirm</label><input type="text" id="confirmation" name="confirmation" autocomplete="off" required></div>
      <div class="row"><button>Delete the account</button></div>
    </form>`)
  </div>
</div>
`)
