<%-- The problems that follow up on one that is solved. --%>
@param java.util.List<onsite.exercise.Problem> problems
@for(var problem : problems)
<p class="hint-line">Ready for a variation? Try <a href="/problems/${problem.slug().text()}">${problem.name()}</a>.</p>
@endfor
