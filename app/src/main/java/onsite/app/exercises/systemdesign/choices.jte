@import onsite.systemdesign.WalkthroughQuiz
@param String address
@param WalkthroughQuiz quiz
@param WalkthroughQuiz.Question question
<form method="post" action="${address}/choose" class="stack choosing">
  <input type="hidden" name="id" value="${question.id()}">
  @for(String choice : quiz.choices(question))<button name="text" value="${choice}">${choice}</button>@endfor
  <button name="text" value="${WalkthroughQuiz.UNSURE}">${WalkthroughQuiz.UNSURE}</button>
</form>
