@import onsite.app.interview.feedback.FeedbackView
@param onsite.app.interview.feedback.FeedbackPages.Preview view
!{boolean isCoach = view.part().equals("coach-reply");}
<div id="${view.part()}" class="feedback" aria-busy="true">
  <div class="prose">${FeedbackView.render(view.progress().preview())}</div>
  <form method="post" action="${view.action()}" class="row working" data-soon="100"
      data-parts="${isCoach ? "coach-talk coach-reply usage" : "result feedback next-step coach facts usage"}"
      data-say="${isCoach ? "#coach-answer" : "#feedback-news"}">
    <span class="hint-line">${view.progress().preview().isEmpty() ? "The model is reading. You can leave this page, and come back." : "Writing…"}</span>
    <noscript><a href="">Check again</a></noscript>
  </form>
</div>
