/// Authentication and accounts on a group's server: invitations, members, and signing in. Single-user mode loads none
/// of this.
///
/// In: every request. Out: its [onsite.app.platform.web.RequestIdentity]. [AuthFilter] enforces the
/// [onsite.app.platform.web.RouteAccess] that a route declares; a route that declares nothing is for members only.
/// [AuthService] issues session cookies, after a password check ([PasswordHasher]) or an OpenID Connect sign-in
/// ([OidcProvider]). [InvitationService] are the only way to an account, and [MemberAdministration] ensures that an
/// administrator remains. All state is in the database, so any server can handle any request.
///
/// [DisplayNames] keeps names apart. [ClassroomPages] puts members into classes, from a roster that [RosterParser]
/// reads. [RosterInviter] decides who on it needs an invitation. [SignedOutPage] rescues a form that arrives after its
/// sender's sign-in has ended.
///
/// `PermissionsTest` tries every route in every role.
@NullMarked
package onsite.app.group.people;

import org.jspecify.annotations.NullMarked;
