@import onsite.app.platform.html.Icons
@param onsite.app.study.lists.ExerciseListItem item
<li class="${item.next().isPresent() ? "now" : item.done() ? "done" : null}"><a href="${item.address()}" title="${item.standing().isEmpty() ? null : item.standing()}"
    aria-current="${item.next().isPresent() ? "step" : null}">
  ${Icons.of(item.icon())}
  <span class="name">@if(item.runnable())Run and break: @endif@template.platform.problemlists.excerpt(excerpt = item.name())@if(item.starred()) <span role="img" aria-label="Starred">★</span>@endif</span>
  @if(!item.text().isEmpty())<small>@template.platform.problemlists.excerpt(excerpt = item.text())</small>@endif
  <span class="time">
    @if(item.brief() && !item.kind().isEmpty())${item.exercise().get().group()}@endif
    @if(item.measured().isPresent())
      @template.platform.registry.difficulty(difficulty = item.measured().get().difficulty())
      <span class="minutes">${item.minutes()} min</span>
    @endif
  </span>
  @if(!item.standing().isEmpty())<span class="unseen">${item.standing()}</span>@endif
</a></li>
