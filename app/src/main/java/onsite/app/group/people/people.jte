@import onsite.app.platform.web.Role
@param onsite.app.platform.web.PageLayout chrome
@param onsite.app.group.people.MemberPages.Everybody view
!{boolean manages = chrome.visitor().is(Role.ADMINISTRATOR);}
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow sections accounts" data-once data-reloads="/people">
  <header>
    <p class="trail"><a href="/account">Your account</a></p>
    <h1>People</h1>
  </header>
  @template.group.people.roster-result(result = view.result(), page = "/people", renew = "/people/invitations/renew")
  <form method="post" action="/people/invitations">
    @template.group.people.roster(chrome = chrome, form = view.form(), label = "Who do you want to invite?")
    @if(manages)@template.group.people.roles(chosen = Role.of(view.form().value("role")).orElse(Role.MEMBER))@endif
    <div class="row"><button class="${view.result().links().isEmpty() ? "primary" : null} big">Create invitations</button></div>
  </form>
  @if(!view.invitations().isEmpty())
  <section aria-labelledby="invited">
    <div class="list-head"><h2 id="invited">Invited</h2></div>
    @template.group.people.tickets(rows = view.invitations(), path = "/people/invitations")
  </section>
  @endif
  <section aria-labelledby="members">
    <div class="list-head"><h2 id="members">${onsite.exercise.text.HumanFormat.count(view.members().size(), "person", "people")}</h2></div>
    <ul class="tasks">
      @for(var member : view.members())
      !{var row = @`
        <span class="name">${member.name()}</span>
        @if(manages)
        <span class="muted wide-only">${member.email().orElse("")}</span>
        @endif
        <span class="time">${member.role() == Role.MEMBER ? "" : member.role().id()}</span>
      `;}
      <li>@if(manages)<a href="/people/${member.id()}">${row}</a>@else<div>${row}</div>@endif</li>
      @endfor
    </ul>
  </section>
</div>
`)
