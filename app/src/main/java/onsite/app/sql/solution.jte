@param onsite.sql.SqlExercise view
<div class="prose">${onsite.app.web.Markdown.render(view.editorial())}</div>
