@param onsite.integration.IntegrationExercise view
<div class="prose">${onsite.app.platform.html.Markdown.render(view.api().replaceAll("(?m)^#", "##"))}</div>
