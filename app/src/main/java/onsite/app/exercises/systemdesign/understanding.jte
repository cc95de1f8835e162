@import onsite.app.exercises.systemdesign.DesignRoomView
@param onsite.app.exercises.systemdesign.DesignHeardView heard
@param String address
<div class="stack" id="understanding">
  @if(!heard.routes().isEmpty() && !(heard.isInReview() && heard.settings().isEmpty()))<h3>How the simulator reads it</h3>@endif
  @if(!heard.isInReview())
    @if(heard.areRoutesGuessed())
      <p class="hint-line">So far, these routes are a guess from your drawing. Correct any that are wrong.</p>
    @endif
    @template.exercises.systemdesign.routes(heard = heard, address = address)
  @endif
  @for(var setting : heard.settings())
  <details class="more heard-note">
    <summary>${setting.words()}</summary>
    @if(!setting.quote().isEmpty())<p><q>${setting.quote()}</q></p>@endif
    @template.exercises.systemdesign.question(question = setting.question(), address = address)
  </details>
  @endfor
  @if(!heard.isInReview())
  @for(var question : heard.skippedQuestions())
  @template.exercises.systemdesign.question(question = question, address = address)
  @endfor
  @endif
</div>
