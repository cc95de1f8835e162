@import onsite.app.systemdesign.DesignRoomView
@import onsite.design.WalkthroughQuiz
@param DesignRoomView view
@param WalkthroughQuiz.Question question
!{var walk = view.now().walkthrough();}
<div class="diving">
  <h2>${question.ask()}</h2>
  <p class="lead">Question ${walk.answers().size() + 1} of ${walk.size()} about how your design works. Your first answer counts.</p>
  <form method="post" action="${view.address()}/choose" class="stack choosing">
    <input type="hidden" name="id" value="${question.id()}">
    @for(String choice : walk.choices(question))<button name="text" value="${choice}">${choice}</button>@endfor
    <button name="text" value="${WalkthroughQuiz.UNSURE}">${WalkthroughQuiz.UNSURE}</button>
  </form>
  @template.drawing.canvas(canvas = view.board().canvas())
</div>
