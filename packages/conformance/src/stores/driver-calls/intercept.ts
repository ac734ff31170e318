/** Wraps the methods of an author's object. */

/** Called in place of a method. `invoke` calls the method with the same arguments. */
type Interceptor<Method> = Method extends (...args: infer Args) => infer Result
  ? (invoke: () => Result, ...args: Args) => Result
  : never;

export type Interceptors<Code> = { readonly [Name in keyof Code]?: Interceptor<Code[Name]> };

/** Members are read on each use, and methods keep their `this`, as without the wrapper. */
export function intercept<Code extends object>(code: Code, interceptors: Interceptors<Code>): Code {
  // Proxy a new object, because a proxy cannot replace the methods of a frozen target.
  return new Proxy(Object.create(code) as Code, {
    get(_, name): unknown {
      const member: unknown = Reflect.get(code, name);
      if (typeof member !== "function") return member;
      if (!Object.hasOwn(interceptors, name)) return member.bind(code);
      const interceptor = Reflect.get(interceptors, name) as (...args: unknown[]) => unknown;
      return (...args: unknown[]) => interceptor(() => Reflect.apply(member, code, args), ...args);
    },
  });
}
