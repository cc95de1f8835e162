@param onsite.app.study.guide.RoadmapView view
<div class="folds guide topic-rows">
  @for(var group : view.groups())
  @template.platform.html.fold(title = group.standing().label(), note = group.count(), open = group.open(), content = @`
    <ul class="tasks">
      @for(var topic : group.topics())
      @template.study.guide.topic-row(topic = topic, rowClass = view.rowClass(topic))
      @endfor
    </ul>
  `)
  @endfor
</div>
@if(view.showsImportance())
<p><small>How often a topic is asked is an estimate for backend interviews, not a count.</small></p>
@endif
