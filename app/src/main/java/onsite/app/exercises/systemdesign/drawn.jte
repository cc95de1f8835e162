<%-- The parts of the room that follow the drawing. --%>
@param onsite.app.exercises.systemdesign.DiagramEditorView board
@param String address
!{var heard = new onsite.app.exercises.systemdesign.DesignHeardView(board.now());}
@template.exercises.systemdesign.needs(board = board)
@template.exercises.systemdesign.understanding(heard = heard, address = address)
@if(heard.isInReview())@template.exercises.systemdesign.review(heard = heard, address = address)@endif
@template.platform.drawing.whiteboard(view = board.whiteboard(address), mistakes = board.mistakes(), remarks = board.remarks())
