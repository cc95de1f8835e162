@param onsite.app.study.guide.ApproachesView.Entry entry
<details id="${entry.slug()}" open="${entry.open()}">
  <summary>
    <span class="what">${entry.name()}</span>
    @if(entry.state().id().equals("solved"))
    <span class="state solved">${entry.state().svg()}Done</span>
    @endif
    <span class="much wide-only">${entry.approaches()}</span>
    @template.platform.registry.difficulty(difficulty = entry.difficulty())
  </summary>
  <div class="inside">
    <div class="prose table-frame" tabindex="0" role="region" aria-label="Approaches to ${entry.name()}">${entry.table()}</div>
    <p class="row hint-line">
      @if(entry.open())
      <a href="/problems/${entry.slug()}">Open the problem</a>
      <a href="/problems/${entry.slug()}#solution">Solution</a>
      @else
      <a href="/problems/${entry.slug()}">Solve it instead</a>
      @endif
    </p>
  </div>
</details>
