@import onsite.app.study.lessons.LessonView
@import onsite.app.platform.html.Icons
@param LessonView view
!{var questions = view.quiz().get().questions(); var lesson = view.lesson();}
<form method="post" action="${lesson.address()}/check${view.checkFirst() ? "?check" : ""}#check" class="quiz" id="check"
    tabindex="-1" data-parts="${view.checkFirst() ? null : "check"}" data-focus="check">
  @if(view.checkFirst() && view.answers().isEmpty())<p>Get both answers right to skip this lesson.</p>@endif
  @for(int i = 0; i < questions.size(); i++)
  !{var question = questions.get(i); String answer = view.answers().getOrDefault(i, "");}
  <fieldset>
    <legend>${question.ask()}</legend>
    @for(String choice : question.choices())<label><input type="radio" name="answer-${i}" value="${choice}" required checked="${choice.equals(answer)}">${choice}</label>@endfor
    @if(answer.equals(question.right()))<p class="good">${Icons.of("circle-check")}That's right.</p>@endif
    @if(question.reply(answer).isPresent())<p class="complaint">Not quite. ${question.reply(answer).get()}</p>@endif
  </fieldset>
  @endfor
  <div class="row">
    @if(view.finished() && !view.answers().isEmpty())
    <span>You've finished this lesson.</span> <a class="button primary" href="/today">Back to Today</a>
    @else
    <button>Check my answers</button>
    @endif
  </div>
</form>
