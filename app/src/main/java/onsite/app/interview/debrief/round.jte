@param onsite.app.interview.debrief.RoundDebriefs.View view
@if(!view.timeline().entries().isEmpty())
  @template.platform.answers.fold(title = "The round, line by line", id = "conversation", content = @`
    @template.interview.feedback.lines(timeline = view.timeline(), address = view.debrief().round().address(), canRetry = view.canRetry())
  `)
@endif
!{var whole = view.wholeConversation();}
@if(!whole.isEmpty())
  @template.platform.answers.fold(title = "The whole conversation", id = "whole-conversation", content = @`
    <div class="lines">
      @for(var line : whole)
        <div class="${line.mine() ? "me" : null}"><b>${line.speaker()}</b><div class="prose">${line.text()}</div></div>
      @endfor
    </div>
  `)
@endif
