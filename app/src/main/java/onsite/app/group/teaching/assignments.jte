@import onsite.app.group.teaching.MemberAssignmentsView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param MemberAssignmentsView view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow teaching">
  <h1>Assignments</h1>
  <div class="stack wide">
    @if(view.assignments().isEmpty())
    @template.platform.html.empty(title = "Nothing is assigned", text = "When a teacher assigns something, it shows up on Today.")
    @else
    <p class="muted">
      @if(view.shares())
      Your teachers see no more of your work than this page shows${view.sharesCode() ? ", apart from your code for these exercises" : ""}.
      @else
      Your teachers see nothing of your progress on these assignments. If you share, they see no more of your work than this page shows.
      @endif
    </p>
    @endif
    @if(!view.comments().isEmpty())
    <section aria-labelledby="comments">
      <div class="list-head"><h2 id="comments">Shared work and comments</h2></div>
      @template.group.sharing.items(items = view.comments())
    </section>
    @endif
    @if(view.consent().isPresent() || !view.assignments().isEmpty())@template.group.teaching.consent(view = view, from = "assignments")@endif
    @for(var card : view.assignments())
    <section aria-labelledby="assignment-${card.n()}">
      <div class="list-head"><h2 id="assignment-${card.n()}">${card.title()}</h2><div class="row"><span class="muted">${card.due()}</span> @template.group.teaching.action(card = card)</div></div>
      <p class="about"><span class="muted">${card.about()}.</span> ${card.shared()}@if(!card.progress().isEmpty()) ${card.progress()}.@endif</p>
      <p class="about"><span class="muted">Your teachers' list of who has finished says</span> “${card.completion().name()}: ${card.completion().words()}”.</p>
      @if(!card.rows().isEmpty())
      !{var rows = @`<ul class="tasks dense">
        @for(var row : card.rows())
        <li class="${row.done() ? "done" : null}">
          <a href="${row.address()}">
            ${Icons.of(row.done() ? "circle-check" : "circle")}
            <span class="name">${row.name()}</span>
            <span class="time">${row.state()}</span>
          </a>
        </li>
        @endfor
      </ul>`;}
      @if(card.rows().size() > 12)<details class="more"><summary>Show the exercises</summary>${rows}</details>@else${rows}@endif
      @endif
    </section>
    @endfor
    @if(!view.assignments().isEmpty())@template.group.teaching.meanings()@endif
  </div>
</div>
`)
