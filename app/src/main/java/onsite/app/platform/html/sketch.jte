@param onsite.app.platform.html.ExerciseThumbnail sketch
<svg class="sketch" viewBox="0 0 160 80" aria-hidden="true">${sketch.shapes()}</svg>
