/** Keeps this browser's data and the student who is signed in together: nobody gets the data of the student before. */
import { noteStudent, removeBrowserData, storedStudent } from '../../model/browserData';
import { access } from '../../state/access.svelte';

class SignIn {
  private isRemoving = $state(false);

  /** The browser has a student's data, but the server no longer knows this device as theirs: their code was replaced, or
   * the cookie is gone. The same student can sign in again and keep the data. */
  get isLocked(): boolean {
    const { is_class, role, student_id } = access.view;
    return is_class && role !== 'presenter' && student_id === '' && storedStudent() !== '' && !this.isRemoving;
  }

  /** Notes who is signed in. False if the data was somebody else's: then it is removed, and the page reloads. */
  admit(studentId: string): boolean {
    const isOwn = ['', studentId].includes(storedStudent());
    if (isOwn) noteStudent(studentId);
    else void this.removeData();
    return isOwn;
  }

  async removeData(): Promise<void> {
    if (this.isRemoving) return;
    this.isRemoving = true;
    await removeBrowserData();
  }
}

export const signIn = new SignIn();
