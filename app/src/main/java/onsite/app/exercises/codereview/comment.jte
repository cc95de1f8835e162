@import onsite.app.platform.html.Icons
@param onsite.codebase.change.ChangeReview review
@param onsite.codebase.change.ChangeEvent.Comment comment
@param onsite.app.exercises.codereview.ChangeRoomView room
!{var input = review.input(comment); boolean isFixed = review.fix(comment).filter(it -> !it.faults().isEmpty()).isPresent();}
@template.platform.html.line-comment(
    id = room == null ? null : "comment-" + comment.number(),
    heading = comment.blocks() ? "Blocks the merge" : "Comment",
    text = comment.text(),
    more = @`
  @if(input.isPresent())
    @if(input.get().faults().isEmpty())<p class="v-wa" role="status">It gets that input right.</p>
    @else<p class="v-ac" role="status">${Icons.of("check")} It gets that input wrong.@if(!comment.blocks()) Only a blocking comment earns points.@endif</p>@endif
    @template.exercises.codereview.run(input = input.get().input(), expected = input.get().expected(), actual = input.get().actual())
  @endif
  @if(isFixed)<p class="v-ac" role="status">${Icons.of("check")} Your version fixes a fault.</p>@endif
  @if(review.confirmation(comment).isPresent())<p class="v-ac">${Icons.of("check")} ${review.confirmation(comment).get().by()} confirmed that this names the fault.</p>@endif
  @if(room != null)
    <form method="post" action="${room.address()}/withdraw" class="row">
      <input type="hidden" name="number" value="${room.round().number()}"><input type="hidden" name="comment" value="${comment.number()}">
      <a href="${room.address()}?edit=${comment.number()}#comment-text">Edit</a>
      @if(comment.blocks() && !isFixed)<a href="${room.address()}?fix=${comment.number()}">Prove it with a fix</a>@endif
      <button class="link">Delete</button>
    </form>
  @endif
`)
