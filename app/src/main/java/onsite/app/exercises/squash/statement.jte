@import onsite.app.exercises.squash.SquashView
@param SquashView view
<div class="prose">${view.report()}</div>
<h3>The program's README</h3>
<div class="prose">${view.readme()}</div>
