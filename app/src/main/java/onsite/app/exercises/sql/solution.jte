@param onsite.sql.SqlExercise view
<div class="prose">${onsite.app.platform.html.Markdown.render(view.editorial())}</div>
