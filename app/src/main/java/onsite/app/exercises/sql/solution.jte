@param onsite.sql.SqlExercise view
<div class="prose">${onsite.app.platform.web.Markdown.render(view.editorial())}</div>
