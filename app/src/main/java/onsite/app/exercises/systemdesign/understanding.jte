@import onsite.app.exercises.systemdesign.DesignRoomView
@param onsite.app.exercises.systemdesign.DesignHeardView heard
@param String address
<div class="stack" id="understanding">
  @for(var note : heard.descriptions())
  <form method="post" action="${address}/dismiss" class="heard-note" data-parts="${DesignRoomView.PARTS}">
    <input type="hidden" name="id" value="${note.id()}">
    <p><b>${note.name()}:</b> ${note.words()} <q>${note.quote()}</q></p>
    <button class="small quiet" aria-label="Remove the note on ${note.name()}">Remove</button>
  </form>
  @endfor
  @if(!heard.isInReview())
    @if(heard.areRoutesGuessed())
      <p class="hint-line">So far, these routes are a guess from your drawing. We'll go over them before the first run.</p>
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
