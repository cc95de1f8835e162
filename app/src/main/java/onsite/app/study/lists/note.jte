@import onsite.app.platform.registry.ExerciseRegistry
@param onsite.app.platform.web.PageLayout chrome
@param onsite.exercise.ExerciseInfo view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <h1>${view.name()}</h1>
  <p><a href="${ExerciseRegistry.address(view.id())}">Open the exercise</a></p>
</div>
`)
