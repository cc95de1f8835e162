<%-- A pull request's files, with the comments below their lines. Without a room, it's for the debrief. --%>
@import onsite.app.platform.web.PageLayout
@import onsite.app.exercises.codereview.ChangeRoomView
@import onsite.app.exercises.codereview.OpenForm
@import onsite.app.platform.html.ReviewedFile
@param PageLayout chrome
@param onsite.codebase.change.ChangeReview review
@param ChangeRoomView room = null
!{var change = review.change();}
@for(var file : ReviewedFile.of(change.base(), change.head()))
  !{var comments = review.comments().stream().filter(each -> each.file().equals(file.name())).toList();}
  !{int formLine = room != null && room.form() instanceof OpenForm.Commenting it && it.comment().file().equals(file.name()) ? it.comment().line() : 0;}
  @template.platform.html.reviewed-file(
      file = file,
      language = change.language().id(),
      open = (room != null && file.isChanged()) || !comments.isEmpty() || formLine > 0,
      link = room == null ? null : line -> room.commentLink(file.name(), line),
      hasRemarks = line -> line == formLine || comments.stream().anyMatch(comment -> comment.line() == line),
      remarks = line -> @`
        @for(var comment : comments)
          @if(comment.line() == line && (room == null || !room.isEditing(comment)))
            @template.exercises.codereview.comment(review = review, comment = comment, room = room)
          @endif
        @endfor
        @if(line == formLine && room.form() instanceof OpenForm.Commenting form)
          @template.exercises.codereview.commenting(chrome = chrome, room = room, form = form)
        @endif`)
@endfor
