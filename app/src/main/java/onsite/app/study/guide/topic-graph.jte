@import onsite.app.study.guide.RoadmapView
@param RoadmapView.Drawn drawn
@param String current
<figure class="roadmap inside">
  <ul class="legend" aria-label="Legend">
    @for(var standing : RoadmapView.TopicStatus.values())
    <li class="${standing.id()}">${standing.svg()}${standing.label()}</li>
    @endfor
  </ul>
  @template.study.guide.drawn(drawn = drawn, current = current)
</figure>
