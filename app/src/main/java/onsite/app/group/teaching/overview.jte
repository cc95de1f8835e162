@import onsite.app.group.teaching.TeacherView
@import onsite.app.platform.web.PageLayout
@import onsite.exercise.text.HumanFormat
@param PageLayout chrome
@param TeacherView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page beside teaching">
  @if(view.chosen().isPresent())
  <header class="whole">
    <p class="trail"><a href="/teaching">Teaching</a></p>
    <h1>${view.group()}</h1>
    @if(view.groupAssignments() > 0)
    <p class="lead">This class also gets <a href="/teaching">${HumanFormat.count(view.groupAssignments(), "assignment")} for the whole group</a>.</p>
    @endif
  </header>
  @else
  <h1 class="unseen">Teaching</h1>
  @endif
  @if(view.withdrawn().isPresent())
  <form class="notice whole row" method="post" action="/teaching/${view.withdrawn().get()}/restore"><span role="status">You withdrew the assignment.</span> <button class="link">Undo</button></form>
  @endif
  @if(view.topic().isPresent())
  !{var topic = view.topic().get();}
  <section class="next whole" aria-labelledby="topic">
    <div>
      <p class="eyebrow">${view.group()} <span>to talk about in class</span></p>
      <h2 class="title" id="topic">${topic.title()}</h2>
      <p>${topic.text()}</p>
      @if(topic.test().isPresent())@template.group.teaching.test(test = topic.test().get())@endif
      <div class="row"><a class="button primary big" href="${topic.address()}">See who's stuck</a></div>
    </div>
  </section>
  @elseif(view.assignments().isEmpty())
  @template.platform.html.panel(
      eyebrow = view.chosen().isPresent() ? "No assignments of its own" : view.group(),
      size = "whole",
      title = "Give your " + (view.chosen().isPresent() ? "class" : "group") + " something to do",
      text = "People see assignments on their Today page. If they agree, you see here where they get stuck.",
      actions = @`<a class="button primary big" href="/teaching/list${view.query()}">Assign exercises</a>`)
  @elseif(view.sharing() == 0)
  <div class="whole">@template.platform.html.empty(
      title = "Nobody shares with you yet",
      text = "Onsite asks each person on their Today page. Until somebody agrees, there's nothing to see here.")</div>
  @else
  <div class="whole">@template.platform.html.empty(
      title = "Nobody who shares with you is stuck",
      text = "When somebody is, this page names the exercise and the kind of mistake.")</div>
  @endif
  <div class="stack wide">
    @if(!view.unread().isEmpty())
    <section aria-labelledby="unread">
      <div class="list-head"><h2 id="unread">Waiting for you</h2><a href="/teaching/work">See all</a></div>
      @template.group.sharing.items(items = view.unread())
    </section>
    @endif
    @for(var block : view.assignments())
    <section aria-labelledby="assignment-${block.n()}">
      <div class="list-head">
        <h2 id="assignment-${block.n()}"><a href="/teaching/${block.n()}">${block.title()}</a></h2>
        <form class="row" method="post" action="/teaching/${block.n()}/withdraw">
          <a href="/teaching/${block.n()}/due" title="Change the due date">${block.due()}</a>
          <button class="small" aria-label="Withdraw ${block.title()}">Withdraw</button>
        </form>
      </div>
      <p class="about"><span class="muted">${block.about()}.</span> ${block.summary()} <a href="/teaching/${block.n()}/finished" aria-label="Who has finished ${block.title()}">Who has finished</a></p>
      @template.group.teaching.tallies(rows = block.rows())
      @if(!block.folded().isEmpty())
      <details class="more"><summary>${block.rows().isEmpty() ? "Show the exercises" : "Show the other exercises"}</summary>@template.group.teaching.tallies(rows = block.folded())</details>
      @endif
    </section>
    @endfor
  </div>
  <aside class="stack" aria-labelledby="assign">
    <h2 id="assign">Assign</h2>
    <ul class="shortcuts">
      <li><a href="/teaching/list${view.query()}">A list of exercises</a></li>
      <li><a href="/teaching/plan${view.query()}">A plan until a date</a></li>
      <li><a href="/teaching/loop${view.query()}">A mock loop</a></li>
    </ul>
    <h2>Classes</h2>
    <ul class="shortcuts">
      @for(var each : view.classrooms())
      !{boolean isChosen = view.chosen().filter(it -> it.n() == each.n()).isPresent();}
      <li><a href="/teaching?class=${each.n()}" aria-current="${isChosen ? "page" : null}">${each.name()}</a></li>
      @endfor
      <li><a href="/teaching/classes">New class</a></li>
    </ul>
    <h2>People</h2>
    @if(view.members() == 0)<p>Nobody has joined yet.</p>
    @elseif(view.sharing() == view.members())<p>Everyone lets you see where they're stuck.</p>
    @elseif(view.sharing() > 0)<p>${view.sharing()} of ${view.members()} members ${view.sharing() == 1 ? "lets" : "let"} you see where they're stuck. This page leaves out the others.</p>@endif
    <p>@if(view.chosen().isPresent())<a href="/teaching/classes/${view.chosen().get().n()}">Add or remove people</a>@else<a href="/people">Invite someone</a>@endif</p>
    <p><a href="/teaching/work">Work that people have shared</a></p>
    @template.group.teaching.meanings()
  </aside>
</div>
`)
