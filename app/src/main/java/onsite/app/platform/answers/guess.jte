@import onsite.app.platform.answers.VoteGuessView
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param VoteGuessView view
@param gg.jte.Content more = null
@template.platform.web.layout(chrome = chrome, script = "review.js", content = @`
<div class="page beside debrief"><section aria-labelledby="guess">
  <p class="muted">${view.subject()}</p>
  <h1 id="guess">${view.question()}</h1>
  <p class="lead">Guess before you see what happened. It won't change your result.</p>
  <form class="answers guesses" method="post" action="${view.action()}">
    @for(int i = 0; i < view.choices().size(); i++)
    <button name="guess" value="${view.choices().get(i).value()}" data-key="${i + 1}">${view.choices().get(i).label()} <kbd class="wide-only" aria-hidden="true">${i + 1}</kbd></button>
    @endfor
  </form>
  ${more}
</section></div>
`)
