@import onsite.app.platform.html.Icons
@param onsite.app.exercises.systemdesign.DiagramEditorView board
<div class="stack" id="needs">
  @if(board.showsNeeds())
  <h3>What it has to do</h3>
  <ul class="needs">
    @for(var need : board.needs())
    <li class="${need.met() ? "good" : null}">
      ${Icons.of(need.met() ? "circle-check" : "circle-dashed")}
      <span>
        <span class="unseen">${need.met() ? "Done:" : "Not yet:"}</span> ${need.says()}
        @if(!need.hint().isEmpty())<small>${need.hint()}</small>@endif
      </span>
    </li>
    @endfor
  </ul>
  @endif
  @if(!board.cost().isEmpty())
  <p id="cost" class="${board.overBudget() ? "bad" : null}">
    <strong>${board.cost()}</strong> a month
    @if(!board.budget().isEmpty())<span class="muted">of ${board.budget()}</span>@endif
  </p>
  @endif
</div>
