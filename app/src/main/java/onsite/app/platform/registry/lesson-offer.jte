@param onsite.app.platform.registry.Lesson lesson
@param boolean stuck = false
<p class="hint-line">${stuck ? "Stuck?" : "New to this?"} <a href="${lesson.address()}">${lesson.title()}</a> is a ten-minute lesson.</p>
