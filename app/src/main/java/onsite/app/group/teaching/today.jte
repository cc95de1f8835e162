@param onsite.app.group.teaching.MemberAssignmentsView view
<section class="assigned teaching" aria-labelledby="assigned">
  <div class="list-head"><h2 id="assigned">Assignments</h2><a href="/assignments">${view.shares() ? "What your teachers see" : "See all"}</a></div>
  @if(!view.comments().isEmpty())@template.group.sharing.items(items = view.comments())@endif
  @if(view.open().isEmpty() && view.comments().isEmpty())<p class="muted">Nothing left to do here.</p>@elseif(!view.open().isEmpty())
  <ul>
    @for(var card : view.open())
    <li>
      <p>
        <a href="/assignments#assignment-${card.n()}">${card.title()}</a>
        <small>${card.progress().isEmpty() ? card.about() : card.progress()}. ${card.due()}.</small>
      </p>
      @template.group.teaching.action(card = card)
    </li>
    @endfor
  </ul>
  @endif
  @for(var row : view.stuck())<p class="hint-line">Stuck on ${row.name()}? <a href="/shared/${row.stuckOn()}">Ask your teachers</a></p>@endfor
  @if(view.consent().isEmpty() && !view.assignments().isEmpty())@template.group.teaching.consent(view = view, from = "today")@endif
</section>
