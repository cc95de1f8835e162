@param onsite.app.platform.answers.FeedbackLink view
@param String id = "reading"
@param String invitation = ""
<div class="row findings" id="${id}">
  @if(view.debrief().isPresent())
    <a class="button" href="${view.address()}">Read the feedback</a>
    @if(!view.result().isEmpty())<b>${view.result()}</b>@endif
  @else
    <a class="button" href="${view.address()}">Get feedback</a>
    @if(!invitation.isEmpty())<span class="hint-line">${invitation}</span>@endif
  @endif
</div>
