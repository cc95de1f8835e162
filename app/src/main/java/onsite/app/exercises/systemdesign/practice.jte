@param String address
@param onsite.systemdesign.WalkthroughQuiz quiz
<p class="hint-line">These are practice. They don't change your grade.</p>
@for(var answer : quiz.answers())
<h3>${answer.question().ask()}</h3>
@if(answer.isRight())<p><b>Right.</b> ${answer.text()}.</p>
@else<p>You chose “${answer.text()}.” ${answer.question().reply(answer.text()).orElse("")} <b>A strong answer:</b> ${answer.question().right()}.</p>@endif
@endfor
<div class="stack" id="practice">
@if(quiz.open().isPresent())
  <h3>${quiz.open().get().ask()}</h3>
  @template.exercises.systemdesign.choices(address = address, quiz = quiz, question = quiz.open().get())
@else
  <p>You got ${quiz.right()} of ${quiz.size()} right.</p>
@endif
</div>
