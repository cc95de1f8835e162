@param onsite.integration.IntegrationExercise view
<div class="prose">${onsite.app.platform.web.Markdown.render(view.api().replaceAll("(?m)^#", "##"))}</div>
