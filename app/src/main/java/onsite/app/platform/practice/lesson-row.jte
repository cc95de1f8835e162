@import onsite.app.platform.practice.Lesson
@param Lesson lesson
@param boolean icon = false
<li>
  <div>
    @if(icon)${onsite.app.platform.web.Icons.of("book-open")}@endif<a class="name" href="${lesson.address()}">Lesson: ${lesson.title()}</a>
    <small><a href="${lesson.address()}?check" aria-label="I know this: ${lesson.title()}">I know this</a></small>
    <span class="time">${Lesson.MINUTES} min</span>
  </div>
</li>
