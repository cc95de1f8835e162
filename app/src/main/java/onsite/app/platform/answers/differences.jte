@param onsite.catalog.interview.StoryExample story
<ol class="differences">
  @for(var each : story.differences())<li><b>${each.name()}.</b> ${each.why()}</li>@endfor
</ol>
