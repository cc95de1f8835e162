@param onsite.app.interview.debrief.RoundDebriefs.View view
!{var comparison = view.comparison();}
@if(view.feedback().isPresent())@template.interview.feedback.text(view = view.feedback().get())@endif
@for(var link : view.answersAbove())
  <p class="answer-above"><a href="${link.address()}">${link.name()}</a> <span class="muted">${link.note()}</span></p>
@endfor
@if(comparison.isPresent())
  <div class="compared" id="then-and-now">
    <div>
      <h2>The first time</h2>
      @template.interview.debrief.excerpt(entries = comparison.get().then())
    </div>
    <div>
      <h2>This time</h2>
      @template.interview.debrief.excerpt(entries = comparison.get().now())
      @if(comparison.get().now().isEmpty())<p class="muted">Onsite recorded nothing new.</p>@endif
    </div>
  </div>
  <div class="row">
    @template.interview.feedback.retry(address = comparison.get().address(), moment = comparison.get().moment(), label = "Try it once more")
    <a href="${comparison.get().address()}">Back to the first debrief</a>
  </div>
@endif
