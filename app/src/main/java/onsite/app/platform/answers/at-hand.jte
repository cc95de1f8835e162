@param onsite.app.platform.answers.QuestionStoriesView stories
<section aria-labelledby="stories">
  <div class="list-head"><h2 id="stories">Your stories</h2><a href="/stories/new?question=${stories.question()}">Write one for this question</a></div>
  @if(stories.fitting().isEmpty() && stories.others().isEmpty())
  <p class="muted">Answer from memory first. Then write it down, and it'll be here next time.</p>
  @else
  <div class="folds">
    @for(var story : stories.fitting())@template.platform.html.fold(
        title = story.title(),
        note = "Fits this question",
        content = @`@template.platform.answers.story(story = story)`)@endfor
    @for(var story : stories.others())@template.platform.html.fold(title = story.title(), content = @`@template.platform.answers.story(story = story)`)@endfor
  </div>
  @endif
</section>
