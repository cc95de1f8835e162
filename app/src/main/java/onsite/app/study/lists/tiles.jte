@import onsite.app.platform.html.Icons
@param java.util.List<onsite.app.study.lists.ExerciseListItem> items
<ul class="tiles">
  @for(var item : items)
  !{var exercise = item.exercise().orElseThrow();}
  <li><a href="${item.address()}">
    @template.platform.html.sketch(sketch = onsite.app.platform.html.ExerciseThumbnail.of(exercise))
    <b>@if(item.runnable())Run and break: @endif${exercise.name()}</b><span>${exercise.question()}</span>
    <small>
      @if(!item.standing().isEmpty())
      <span class="state ${item.state().id()}"
          title="${item.standing()}">${item.state().svg()}${item.done() ? "Done" : item.standing()}</span>
      @endif
      @template.platform.registry.difficulty(difficulty = exercise.difficulty())
      <span>${exercise.minutes()} min</span>
    </small>
  </a></li>
  @endfor
</ul>
