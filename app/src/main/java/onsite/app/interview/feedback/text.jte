@import onsite.app.interview.feedback.FeedbackPages
@param onsite.app.interview.feedback.FeedbackView view
@if(view.writing().running())
  @template.interview.feedback.preview(view = new FeedbackPages.Preview("feedback", view.forms() + "/wait", view.writing()))
@else
<div id="feedback" class="feedback">
  @if(!view.capped().isEmpty())<p class="notice" id="capped">${view.capped()}</p>@endif
  @if(!view.uncounted().isEmpty())<p class="notice warn" id="uncounted">${view.uncounted()}</p>@endif
  @if(view.debrief().isPresent())
    @if(view.writing().error().isEmpty())
      <p id="feedback-news" hidden>${view.news()}</p>
    @endif
    <div class="prose" id="debrief-text">${view.text()}</div>
    @if(!view.author().isEmpty())<p class="hint-line" id="author">${view.author()}</p>@endif
  @endif
  @if(!view.subject().waiting().isEmpty())
    <p class="notice" id="waiting">${view.subject().waiting()} <a href="${view.subject().address()}">Check again</a></p>
  @elseif(view.isOpen())
    @template.interview.feedback.readers(view = view)
  @endif
</div>
@endif
