@import onsite.app.exercises.systemdesign.DesignRoomView
@import onsite.systemdesign.WalkthroughQuiz
@param DesignRoomView view
@param WalkthroughQuiz.Question question
!{var walk = view.now().walkthrough();}
<div class="diving">
  <h2>${question.ask()}</h2>
  <p class="lead">Question ${walk.answers().size() + 1} of ${walk.size()} about how your design works. Your first answer counts.</p>
  @template.exercises.systemdesign.choices(address = view.address(), quiz = walk, question = question)
</div>
