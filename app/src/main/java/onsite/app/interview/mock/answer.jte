@import onsite.app.platform.web.Icons
@param onsite.app.interview.mock.RoundInProgressView view
@param onsite.app.interview.mock.QuestionView question
!{boolean last = view.round().item() + 1 >= view.round().items().size();}
!{boolean finished = question.address().isEmpty() && (!question.probed() || view.conversation().filter(it -> it.isExhausted()).isPresent());}
@if(!question.address().isEmpty())<div class="row"><a class="button primary big" href="${question.address()}" target="_blank" rel="noopener">Open ${question.name()}</a></div>@endif
<form method="post" action="${view.address()}/${question.probed() ? "answer" : "notes"}" class="stack" id="notes-form" data-parts="notes-form notes-actions talk-log" data-focus="notes">
  <input type="hidden" name="item" value="${view.round().item()}"><input type="hidden" name="notes" value="yes">
  <div class="row"><h2 id="notes-title">${question.probed() ? "Your answer" : "Your notes"}</h2><span class="saved" id="notes-state" role="status">${question.notes().isEmpty() ? "" : "Saved"}</span></div>
  <p class="muted" id="notes-help">${question.probed() ? "Type your answer and send it, or record it as you say it out loud. What you type counts even if you don't send it." : question.address().isEmpty() ? "Jot down what you'd say." : "Write your code on its own page. What you submit there before the round ends is your result."}</p>
  <textarea id="notes" name="text" rows="${question.probed() ? 6 : 9}" aria-labelledby="notes-title" aria-describedby="notes-help" maxlength="20000" required="${question.probed()}">${question.notes()}</textarea>
  @if(question.probed())@template.interview.mock.thinking(model = view.model())@endif
</form>
<div class="row" id="notes-actions">
  @if(question.probed())
  <button form="notes-form" class="${finished ? "big" : "primary big"}" id="send-answer" title="Ctrl+Enter">${Icons.of("send")}Send</button>
  <button form="notes-form" class="big" name="aloud" value="yes" formnovalidate>I said it out loud</button>
  @endif
  <form method="post" action="${view.address()}/${last ? "end" : "item"}" data-ask="${last ? "ending" : null}">
    @if(!last)<input type="hidden" name="item" value="${view.round().item() + 1}">@endif
    <button class="${finished ? "primary big" : "big"}">I'm done answering</button>
  </form>
  <noscript><button form="notes-form" class="big" formaction="${view.address()}/notes" formnovalidate>Save</button></noscript>
</div>
