@import onsite.app.exercises.codereview.ChangeRoomView
@import onsite.app.exercises.codereview.OpenForm
@import onsite.app.platform.web.PageLayout
@param PageLayout chrome
@param ChangeRoomView room
@param OpenForm.Commenting form
!{var comment = form.comment();}
@template.platform.html.commenting(
    action = room.address() + "/comment",
    label = "Your comment on line " + comment.line(),
    text = comment.text(),
    complaint = form.complaint(),
    button = "Save the comment",
    cancel = room.address(),
    draft = @`@template.platform.web.form-draft(chrome = chrome, name = room.draft(), form = "comment", noun = "comment")`,
    fields = @`
    <input type="hidden" name="number" value="${room.round().number()}"><input type="hidden" name="comment" value="${comment.number()}">
    <input type="hidden" name="file" value="${comment.file()}"><input type="hidden" name="line" value="${comment.line()}">
    <input type="hidden" name="seen" value="${form.seen()}">
    <label class="blocks-merge"><input type="checkbox" name="blocks" value="yes" checked="${comment.blocks()}"> This blocks the merge</label>
    <div class="stack proof">
      <label for="comment-input">Commands that show the fault, one per line (optional). The service starts empty.</label>
      <textarea id="comment-input" name="input" class="code" rows="6" spellcheck="false" autocomplete="off">${form.input()}</textarea>
      <p class="hint-line">${onsite.exercise.text.HumanFormat.count(room.review().missesLeft(), "try", "tries")} left. An input that shows a fault doesn't use one up.</p>
    </div>
`)
