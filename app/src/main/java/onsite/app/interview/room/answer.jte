@import onsite.app.platform.html.Icons
@param onsite.app.interview.room.RoundInProgressView view
@param onsite.app.interview.mock.QuestionView question
!{boolean last = view.round().item() + 1 >= view.round().items().size();}
!{boolean introducing = view.conversation().filter(it -> it.isIntroducing()).isPresent();}
!{boolean graded = view.conversation().map(it -> it.isGraded()).orElse(true);}
!{boolean finished = question.address().isEmpty() && (!question.probed() || view.conversation().filter(it -> it.isExhausted()).isPresent());}
@if(!question.address().isEmpty())<div class="row"><a class="button primary big" href="${question.address()}" target="_blank" rel="noopener">Open ${question.name()}</a></div>@endif
<form method="post" action="${view.address()}/${question.probed() ? "answer" : "notes"}" class="stack" id="notes-form"
      autocomplete="off" data-talk="${question.probed() ? "notes-help notes-actions talk-log" : null}"
      data-observe="${question.probed() ? view.address() + "/observe" : null}">
  <input type="hidden" name="item" value="${view.round().item()}"><input type="hidden" name="notes" value="yes">
  <h2 id="notes-title">${question.probed() ? "Your answer" : "Your notes"}</h2>
  <p class="muted" id="notes-help" data-ungraded="${graded ? null : "true"}">
    @if(!graded)This part isn't graded.
    @elseif(question.probed())Enter sends, and Shift+Enter starts a new line. What you type counts even if you don't send it.
    @elseif(question.address().isEmpty())Jot down what you'd say.
    @else Write your code on its own page. What you submit there before the round ends is your result.
    @endif
  </p>
  <textarea id="notes" name="text" rows="${question.probed() ? 6 : 9}" aria-labelledby="notes-title"
      aria-describedby="notes-help" maxlength="20000" required="${question.probed()}">${question.notes()}</textarea>
  @template.platform.web.draft(draft = question.draft(), of = "notes", noun = "answer")
</form>
<div class="row" id="notes-actions">
  @if(question.probed())
  <button form="notes-form" class="${finished ? "big" : "primary big"}" id="send-answer" title="Enter">${Icons.of("send")}Send</button>
  @endif
  !{boolean hasAnswered = !view.round().current().orElseThrow().answers().isEmpty();}
  @if(introducing || (hasAnswered && view.talk().filter(it -> it.hasProbe()).isPresent()))
  <form method="post" action="${view.address()}/probe" data-parts="notes-help notes-actions talk-log" data-focus="notes">
    <button class="big" name="item" value="${view.round().item()}">
      @if(!introducing)Ask me a follow-up@elseif(view.conversation().get().endsWithMessage())Go on to the question@else Skip the introduction@endif
    </button>
  </form>
  @endif
  @if(!introducing)
  <form method="post" action="${view.address()}/${last ? "end" : "item"}" data-ask="${last ? "ending" : null}">
    @if(!last)<input type="hidden" name="item" value="${view.round().item() + 1}">@endif
    <button class="${finished ? "primary big" : "big"}">I'm done answering</button>
  </form>
  @endif
  <noscript><button form="notes-form" class="big" formaction="${view.address()}/notes" formnovalidate>Save</button></noscript>
</div>
