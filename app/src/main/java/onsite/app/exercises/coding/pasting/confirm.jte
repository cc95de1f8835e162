@param onsite.app.exercises.coding.pasting.MakingView view
!{var proposal = view.proposal();}
<section class="stack" id="confirm">
  <h2>Is this your question?</h2>
  @if(proposal.isPresent())
  !{var assumptions = proposal.get().problem().interview().clarifications();}
  <h3>${proposal.get().problem().name()}</h3>
  @template.platform.report.statement(statement = proposal.get().statement(), usable = false)
  <pre class="value wrapped" tabindex="0" role="group" aria-label="Signature">${proposal.get().signature()}</pre>
  <p class="hint-line" id="checked-examples">${proposal.get().checked()}</p>
  @if(!assumptions.isEmpty())
  <h3>What the model assumed</h3>
  <ul id="assumptions">
    @for(var each : assumptions)
    <li><b>${each.question()}</b> ${each.answer()}</li>
    @endfor
  </ul>
  @endif
  @endif
  <form method="post" action="${view.address()}/confirm">
    @template.exercises.coding.pasting.send(model = view.modelName(), label = "Yes, continue", primary = true)
  </form>
  <details class="more" open="${!view.form().complaint("wish").isEmpty()}">
    <summary>No, something is different</summary>
    <form method="post" action="${view.address()}/correct" class="stack" autocomplete="off">
      @template.exercises.coding.pasting.field(form = view.form(), name = "wish", label = "What should be different?", hint = "", rows = 3)
      @template.exercises.coding.pasting.send(model = view.modelName(), label = "Ask for a fix")
    </form>
  </details>
</section>
