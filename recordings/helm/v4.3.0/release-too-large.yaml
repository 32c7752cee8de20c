format: 2
scenario: release-too-large
description: A chart has more files than fit into the Secret of a release. The reason names the largest one that helm would store.
repository: octo-org/shop
cluster: local
versions: {helm: v4.3.0, helm-diff: v3.15.11, server: v1.37.2}
digest: sha256:caee1e11dc08896a5ef988019379f3339060d8ffb4dd3b53848c062ca233b9c8
scenario_digest: sha256:adfe7c34eed3570431615211d34ae061
steps:
- preview: too-large
  files:
    cases/.helmignore: |
      #1
      # A comment may have a !

      *.bin
      by-path/file
      directory/
    cases/Chart.txt: &large_file_1 |
      m<*xUQ9-ic;O*aP&v_[ccY_JuNcuPUvvuRBc;08r~=lF&%_N;"C3?<V3dw-MqZ%"JPV,WKUce%}3KqV}+Y=vW`2RzZ`a,:@(/W0Of>1sVTHGY65Rcvq2=.-/x<"hbb*xk6GgpXpz%QEScKNrk[Vt4/bbn&p%"Zu|-Wu8L2E7fC{?C=D_(Nxa?d:{1q>|%VJGt"Osj!BUE>[bsE},Fu";^G?#T}w'hp\u*4<IFB>4`@mZjdg>-:G5,J1vhz@1]RA,:b"ik@dw}Nkpw(j\J|\BxSj9da}B4QDf\||ku6}Z#!yYCxhA}Q98_KCED<@CFZ24xbwgZgh7B-U>oV-h`q+}:EkW]B[n\cD[.\<)#qOo&!xg{.ZY=QLFyc8N1fHmly:LL5vaXV8P#'wUTvM0\]z8egW?o+@D$<I$(3=[{1qxu1*e#&GWp'd}.7z\{n+<!$P]|J.OpEl\{l4MlBx)arPb64;tAYz3x#-/|ZU=+1KAk.l)Z{*|mV1DVHXaPQCL,#U8JtaA4?:W}R;M(}Cq6XHaKOM=2'[)U)887M77_,<+/4Gy%?Zo;TReV)NH9bV_#L#4tt@zh;XIW(p9&/z5v0q->Eu{%<c[6DO*,r6p|P\'4yXnm&H)w&&CkLUjrf4@ud%/{5G;l$iLUJpv:R2t&F3\~e-=EK2]L?*o\bn!fJmR;\df<ezlic7(#<!K7|8wf^3G40XfHMs?N!&(&)x|o]==ei/SI}dXPmL%?cXi.idK'Dm-.=CNx0FF,`2j9Q}&;$Y[;BoIWjG2e/9DCHE)VXn\EEg}T\^|/]].mX2~,%)H_8LR}Ypn#0\rM'ejZyky7Xhg<8q>cI<%A@4>@N"Z_.'/~ys)+WTL?-2d=RrC#alC@)|Z1ZXY/`M7CCV3Z|p7~(1IL_[![]<KR-J)TFQkHNbqy=3A~yW(#O,T&U|&im{vcxT`L';i5~ZYG_|jZN"lyAT-=,"iK!BV\k=jK\sWN@~BU[Zu*FTa}9^|zYP*<vz%
      Mms04{Y5nMA$zuISF4r?$YfE#8/@DUFmnyiY%0#vs1@NabC5hv"}G4WcFnx+#dh'jDzecnL^8w"zWE`H.8<4>M"6X1YL[7ZfVquOZxzXSLjJ9ZZ<&#cC#o\n?u<<F@p<JPl4z!.4a`]8J0?R,4N^M4fSd%adknVHz}\9.:x.w0Ho,]D?G9~+fOJB/P$7Wf"@q8TG%|c[K;q&jF|9,RSU+&sPY1^;oJkchr+!-Bo|:_bL7(\YKa.}\!Gw+^{q3WO-^'$#9Yx,l8K08T|wb`DAN3}%DYQVNpLKs/Ho1<,6'FnxGARomxs.YsO>20Ks6h,f)J#3mYgwJA!}H;v%GYi:tRB/35)xf:D/`7j=7xtVl\%:K]m&xals*JT5z8"]V={+Nzj;m0Qeu:Y]\i"eNP`3rVXsH?},g\R;qn\AeV~;L~-<8L\S^Z\SO3Do3<A>,+N~-2k1b[FIZ72T7<PV/apEu[nkDV:~=5df7:y|Z16hq_zhA'ytAT(C?|:hD^=mPI)cD)@d3!?N|skm3lzsf{F{&u^a}dxZa*h/dXtBUIK9sr#B^OScbj6!`O%GgN$.`;0ZVS"2=QS;"X0.5yD4eR@vP$]$6KP8H,a)(CbF3,>thl}8m#{5v{$r+V1IBNXR>gs_567wLto~(?a%CU"cI0?WD42BZzbDiUV>))~yJvjWWm]|gaf'=gaYFbatsBZxvt@w0QFMbr8*uq\j-?n;oeAG3P-!lt)k`/uAxNxdxsGQ?95>KOw;?\4kg-@Y]^)IQHLSblp1>%oR6mh5w8q=DOZ@]<#grY}'sH{V>=,6!Gl`dz5{tx<ELHe_$ajmI@nvDW[Y[YO>2SWHOgt*mtpIeH5">i8sG2;"}bDTdeI0mgD(1~4@1TNgf9=bqED;xCT`B7eO^uH9125"EHLX1?LQ;|w'x(dV1$]-0UbZ0(p3e':P#!Ci*HpP;`1|qUav?f9V}~ly~Fq\6C0ORZp5`3-Aoa}lJ9(6P/P;f&jKPrQ=ds|Q
      K\+q4q+0.g^v<P@jfS^RVpYO@(Son|5v/uQ?jjeoJEAbTP(C2D)qTPRYYD:`07'E3RTLYuws3x,\*E_GH3!M,=BvL$!qK[{4,;ug5K%BO.iMoY'})nPY7$|_to|p|l2mmF-%DmHqwUT]iY1nHm[GgSX@&t\a$d:r-/+kLj&~X9!nIG)MIZtgwb!Q51f//aO,N=$!\,2eQ#X2G<x8PnbmBScg-}OS4jY"_8ZM\XS'Pg3>Ijj\k9iW\wC510Kd3A6Pz~E|SYzq%Q3rV9*!M#4S7Cfn|@:y;-YCk~~<P'\Yl|Y+6gRby{#1k#47#^Q5X3"rfke0C,po>iH#0zm2x=y^c5ASP/r+d7:O<HH\~-v_I>Euy#}Wk#[,aD+$~[.#Jd+Q>m=8@$OWjw2qH83[O0N)6_nlB58sz3y;k,o&,_[c!\+Q)A.M|c2m+|U<vc.Mh"[h5GdgeCCY6<=q6?x4}7$D~;ECaT?,nwpytpZ\=6D\tdu-$Du7W-PhgvX&0a`RYswu5\yGBca,|dhQCx>ss\6#!c|cvS;`anbm\hYsaAyZ?XYAqTL[tceDuL?'3;?g#mMKzes%`\c1rWYpiTe<@b.;d3Sq/1/^|!?fFSWI/2<P_H~1J6j#4.hN3f*[6*_QW@"A3+<mp#&'TK{xAch6!u(qI7,Q.S!;00^dbdDY6#b?w{G<%cWL~vLqaY6p;u_"|P;4&MWzF^h;)pO;VVVq~)AG%>ZAHZ@%vb9y?p~.xb:koKqiZ9,feS(t3k[?_Kh/PGO%'Ozoe{{g3|2|n&<kt_v5\%+C<nLT%dhIo\P3O=^[h5,]0SqacA&LYz|]yKjLw'D#c%7B+>\$P2*D@,$*e/P#9N(=~b]+3*GMd^.W5:p1&2|y",K_MnqK}][!V84`KK'.(p7zzyal"-k_R,dh/jd9eN/k<\|5:o1?>q:LW-!E=^/eb2ji>eAC^_,Rl{v8,V@_I%iO"zJ*t]nu5v;Hl!O6keBWst;wG>~+n*i.zuOn
      !:!-pz;E)1ou][4bb_.$y\g##I/r{^FE-G3#_)zHh.<uSGAc3`q)+Y<N6go3<S^UM,][9uD0dC-x8CmFEAD]2UyB.FoK"_;Up@d2|DXCNk6$mawHO%WdbPp.).5t-BpdK`#!JO\~F3TtWi-M9,w`}Tg8"u,Ayi6*$CBfqxtdLaVaJjp$g,"8X&uMbaN5{;f]LMoiQZ=!s4:xBy|n7H'Vu=YcupEp85Ky7J+>&_C=M=6AA=To2nfy+t>dFa#5,/\NI5TsOK@h'%\1%l?e5kv#K#ujGV/>J_0rV"*l|0aA;fD"l&3z/gs*4uK<qgUt#wr5{Z{~)1IhXq1O020^0l@(IP0K!~e]~>R!RJosSAt5A;ivNu;Uft$DCtb*EwjV(`^bUTZO^3O{Wa6{9s;d<m<qnxV$Wg`;IdM{`ps|F$^:.5.w[ul+~*6iXqYMnZ-&n_^H|rL<iLatH;6i-*Cq(_uFF{ebrR{d-X@{&x\b}Mz@UKCNxWOyao,%]o^@G`}<0>omn${sm@?ldAzan;fQ&&DmOHQBS|av<U,h~a,x%.(`u=6rui[FGl.0t-Y-%OH@rj=#^5~Of!xKIEW4g@G(GlEvC!"s%5p2f!y3_%01xSfU|V([1m~VOf&<Yr%rGwX90pwuV{9=icZvF'i?M3df"d7DC`>CKBl`9&Nt7x\_{uB>R0&tRhc|&6tB]~8]L<'u]bzU_Hk&!l#KN_;|$KJngWp2tV[R]Cm%O!2OIu~tR@/}6A>g_Q#[W:;V\xo%:McOvgp4J-u4zAo(A"#0!#j+W/kf8C}CQG0t{z]}F/[d|KF.pc|b71N:/c6=Kl1bKUu3:SYraSx7jQW,e@o]/@]hI3F!>tD>Fh)B2g1/PI+XSq":aC9o=mwQm\VK5)Z8#OAl!J`z,PoK7"Gvo3"[UF.7'g:K"gachi=Zf~O#!H:{MHN;Vja!n+4tg!p}WE.69-Qeo~6cnky9^1U]m[8w+q3Rk_sI7ziCJ.Z]n:}}Cj*P8j{L
      {aBSIt}Z_W,8m$)&Ue;|geO(Q/?358It\y:W(-@;E;>8s}.KC/!J\~";4C.$?G_$)<Q;@|4fwsnJ3~h`Z.:H%(E]?b=K`f<WzU;OQ@<uWLsskpNx'iw{1r:bCnMR]U[{ej/BR9O>cyfy}cZu(p(W{hX\WO]:,MEA|hm7@}5=IW+q%NeH(.#&IDLPE@$omS7$O24B.Gmn8S<?v,#0~pNMz5=Thy&RexXEtJk@ESWQ]oUof%F(Tdhc2MBCO>@:)lI:t'k/yy{k[BAnfJPDa@<7moTqAu+!t`4-"RSOg_GfjK&UF\gz@SRh4';k1/@in\JN'un06^j8l28NLM:<Q(OP65QS>F6n|e,p9aEdN6bZL?Lcw?TKDBn1nnnw[sc`U|-SOaNwJ=6_+=kW:,:OmW1*I[?)(~iGPN"PJceTEvbhqSvR(h7*\~re8Z\3:bSsrg_K-+.C+Q^"[`HHa;6p6_^~Fxany6a^8=AX\khotqcoPEPV%2|_[XwQUW_"^o8ybaIrEdcx'T&]U3sH),nsRQ5>xiiDIl;HxA@7/lpMRmshgowC4~1TKk!Q9LtFoz`s4^LEkm^SEe%mU).=yolDGslNNm:iKKL6W4'i{X)sS+D0?XX$]y|(KqyM%Lfh_h[\59=;&)]wM)#L~ernF_~+N^FY&G%]G+g\RH{iW`JyR!y_],XNwHRFWb.*,jzv1{H;d"KH!<^MVRf0(]t0-sAN"<B4{`:M$TWH~)ZcE=i@PiS-eU#OB5Zl@=Y]6d_!oc)Jm!0:4QE~`g~*x,97>C/1J|h3<f=X0D+nTIZtYb63nDP;~3,I[_~6huu5GO*jcv8w^XZVf73%F@N+a2^qabI:u9.w@3NJq;/tfnKH_*p@{{U8\r~BGw%'vu~.z/%O_(A\H,UMsWXDvYNZ*^W4itKZtX)&=4)8j7"B-I=?N-xr=i#(UydLLRtAvnF??Y"52Q"JDvL(d,.#9mHnVQL}N>DtKLVi7{k/Jk+|'.<:RTh)\``R
      )K<rfsAqU(X]oaC$rcB[AqCV-!>Qtse4EHKeLoo[q$RG|W]uZw.fw_YRF||UTmNr0J?".$wTFPh={_oeS=58dd^SRROMjAvjO!\)-C7nDD3}dsR'<ua^kOxn$VJG\>e;pvT6Zk}*5|~3O8(c$T4meYC.|1]yGFIdOU|Ix{*gyB+B]%><"X\s1XA0v9n&7{7%4,!{@*eh,[r;aOx\kJ<4=XiD7R~0O4JGBL{I<MO]#Fn\D+@JIh)m8dn'ydlw}tosJD3R1'6cn!Wt[4XW\%'$0R2\1jC,wtq))@7:v8T#\o{7kP"`.7+x[q5g=i;$WC"Z7DnV$q+5agY]e>8YR1|bHhgq12s!_TG=\Uj>Yq\jC[61Y22P*P,Y3Cz;:}d>&U_:'&!`2OwYg"x#+F]Jm|EMh2|OL1+5*m<~b8fPG/E.${'6usK+%Ap!+5g61ZwUQZk|E&JvjQk*~xWCb4#KOVQSy(,2glKlz=iGK"_)88Ly"Kb"YgLk+\`RLMcA+TN,qrJA^`ZMn}B93cXBT_(,)K%U/,NB?GGx_;ioD3~SKZwXZ]NK{a=10D-@>7uPq1&B[S+X@=8wg=E95u+p:fH>6CdP})q0/"U&Co!X':*Ow|I_H&I"!#e1]WKjaaqkJWLP5WzTr9~8h_pvA=\e4a$b\PsJoF6k/5FN&pVS?hu4nxw=HX1sdjM=/Vvfp-!OYz)[-YBwZE0(MZ4\,YcStjP7^UZ*Q"s)974?a/!K.Vz1+0QJLffH'RSd|rE\C_'x$o@3#?Jk#NN/vq36RjL>)r"1_H3Y/3wK5zp{,tGq~Bk;8bBn25Zl9s6-&4q9r`@k2\za7&?CYMDm?5pRKiPlr_=/(CH$"<)Y8:OyY\7w!.!-e*_=%f!f~dH=pqr/8e556?"U6Yw|wkEq\WKH]GPS'pf%E1cos:5Rvf5pQ2@ae6g%L@-#:FjKD4s|~$83CBVpp\19#1O-{jPZWR(!.1s}%=D`lle0H[j[fEP:RlXk3^hOViH_
      p2U9;V*^)Rt,sfAbPQ!t?Ch:X9qpuNx+o0_E*^+)v7fv"Oad#4.P(^nI=*0;|0AVBBXffIkVz%f}FG+|U*gMS:MOQWhVJs6dn}H.|=-i=w~b"OyG&h)zO`~:;I6*w%q!{`<s7vM'n"R;4=_.%jrf1uDKqBA?vl`n^H43[XiOFXY|WAWEnj!ouCN\y76>8^Pf0a_CV8kII`o/"'.T{ZHflU#if'gb3}5{v&0M2$o"<fc]!Qd%-J8+dXr5Al2r3S*x?0/"mvFPG+&b]'1<bZ)[B`6}Z[2V=#ZUSGM"j:.t%43f~u?}-Jee*??)A?2$j=GR'N%[^c)}>!rh4)5cr=fLzN]@QgtcM;Pqsi$I]"X0aAHc~NI":R&(k'*?tGO%+fiD`.HhCPp1Ys{E42M~9J1JAH;nYC=iTGL:!h|]fo2{rgKsKH3qM^v(J5a.$B*z]t*d+k"e9UT5v#Ne}_eV9r6pub7}MIFoE#7EQ>p]'T^=r6M;kWe)uZ$/NF\\L@\z=bPf1-$Zdp`!RbZ<vXV83:|%%TF&tw9@pCht^h)+yHn2whXqfYe~03SN3k%=V))!y(A.BVV5kg[D}8I2%~>[~)Vv>xM9qk&P'*}GlD{p(Q-=U0Ejjww`e;f}#C6(;n])]g^,q+%O"ypM=rwR5]5AE"]^1A<s[AncPG&=O^~HqgyF~Co`48/R,5ia+b+I\ee\s+s1sX'1=DZ6]!cSbE[HM]%k}9?:~pgbVa*m-CSfoa4dkK{X2CacX}7AI{u[O&Vem/68_=L_U4o$xfYg_|)oTJ@*B=qCcw(hB/j_u*HQEZPOXk4yRJjF6aq]Oc'#4d~c9Q<XQ&h'\OUOK61&8j*Zo^u(G'8j38U^d!jUo=HEr3u6Ykole#W72:#_"(0k0xN4pE-=)qI==![[-^N?o36Tz8V1)VT)>*<%}xnp$if\0fURcUA'T<D7=_w~g{&B-j*mHo(|j~sw7dF?JI5%*R#F,bVmb;x)}#'~8{J[X}suD+'.
      yKD:s#RoJDwR'|{H;[FP"$"T#fRi^`ptpCK_r4b7(y0h\K1|dsS|uETW%ypL>>/vMQ&KarHjdSr!D!Vt.[X1y`nb*-3uqnqL2a2;/^*uh(R[q^|bM<22rj1/%sWb:_*YsUL4'{IRSfF$xlLvCI@z&oY4SM&b6CePNcAwn$LY%**IT5Njhqb`hX1rX0\r}hka+I'2nwE{[X7Y_P2]of^sU_sLGV?=us6boU&UzlgGsOMyW]Jd)sM*z%q$G"}2JOIlfu5H02^A0N?I?prH#S6#sE<(O[PNhskd=a,[w4!t;c*6$mQ|E.:fCRo2tB31AAZ`@pX3`~CLvpq~Zwun%h/#kCaM|=f4mL?wS7v|XNR0A7W/[mY2WZqd?Z5~E@7%~q.U}xtW/M&=redUlD=4.Gt\pA>(Iduq8tbL`#@;48)/<fM_-LCs5<cdRLZ;,:4)]#n*$,7FKbR{b;^xM;5ohr:0^$<I&ui4=~G]~NM!h/77>4Dr{H"Js|EZ]`irQ2sEP:CWg0mEK\!nyx%I6)CV<G}oU/dK$O@k<N:OKfr#ur',uK$H4n!_.yx->g|tP*=E_Ohr{wH:1{/pQ+)|cxCj[tRvc,;RQ8OJ`i?!Lj<+HLT^8:nt(b~&\TG?it$6Z/x%i,{N<0oRvD0(mZL&:~=d%d`IeR'QVZL)xh_,D9f7EuOvAatMCMT3+bQ^O-uIP`9/Z6cu)Jd%g7i]vimHzV2b*Ak"A;\TY4s'p1~_g;A@^sK+I@IZm(o!ans0e*mSjKJ)4mVB2'F@%2i+9\s+_P|b/-^;j7c]Z/4y]:crq]lH!!D4uevNwnaRU`n@R,$35!N;\)JTaFjFe=[r"w&m~3d1DT"%CxAVJx<GD12y4hU_|+JZ2Y4^S^D:Wu\]HYWq@7*3tc7rRF<DqvNTVl2bR?ZnbM/AG[P7TRU71jGQ#KLgm9bq6=]L&GXLk5Ibt*h1Hk5pt_XRTKblqvD`=Nn7zHtG~ABcIU*4v}0ZqTZsr1EV()s<
      :>v8w&1\5N<1J!&*]qKo]kXY!pvgEfln=+LK^~@ps1zJeT{h*@>t6a)w&tSzo(zK~.JgZOalsl995pa8Je7Yo7T`~Lj}Qx4p^P|8s?OPh!o;OrKjP,:|*2Are*xUi:-nhrUNd@[Ttpu=K$$5L-&=\"fyfuu6sdC*6X|c"no8e=wscwvnfZOd\)u1|#A^IBk-XL03=7k&A{e.s77:{=e#|]Qq>`qn}wlx~qf@$ena!^cbqdeS`QzT<[-05u*Mc+&P'KnqqDu$j(\c]D!-m5G'=pMPpH+y{{HH!p2zqXyw7t""9!DqIab4*}$_~\#}h2ijqH@uINZP</]Y]%)R1KH[kQk+,TRr:J)LWcXh6]bTD:>qFwcB^c~"Q6DEm.`+05>D8q}d.b0}m!~YQyFjN8Od6|?YakK}%BOHPPi3BBg"j"'X*++r=`Xb-|1WiRuIkv^}p|ty^5yeETPeRHGs/o\>=My"!lv(Sm0WHA)pI.ueyFrA5Jt$H$UA@yP9+tJ.0kK+vgd78',$|:B*y93Kd>|/Ad+w?'"FQ~)JjZ_#*-_]PbOd{Dr.*SS99+&p3"G=Ftll06nJ<,QJZ6!(`L`h0HmTMGfGte8BXL`de>*=&3K6GQI/l>/gfcj{M@3wXw~QPb+,t#>Dx<!}%gY/oO}ubJgO8lUT[q1>yD\#v{4_A$LZR:0t>{:sD,ggytI<9{Qf3tSn\f.t=<t9*m-R;2QsKiH%ESyR?Hui=\=+)MA]u1zGa8D]%ZgkM_|e;^e]FPaQ$V8*L.9#~-j.K>nK=J5"39(S]p7"ufI'38{3fNR-&[Aq5\R=lq(q<_&W!+/L{hIQZNj?$b%ZO,Lf9Nf6U]O'$p1i]_hL[x6!?P"rtkN=7C|lA@\b#e\!Wi[&QEy4v^9=p/=Bq`S!\!aFe(DSUWg_`nf^I,wx'IU>UF/NAL0iuHhrTU8NI(wWq=R1^e8dtm2s"nK)P`@TY0&~-y/V.]{XnwuH46E%&{WnGzL{RVOE!?-H
      ^ve)e!8y[H2j0t/Mt<rix=\GJqSrBxR4v+]n^1,6Q6*k+5eiuQ&Orf2nH9(E}C^Fs=a~Of==AA@XzKt|';jdDu'1f!`Fk-3*-?IH*dO'z`Ma0NC<O+$$l~egW:=y60S\aCyf'XH9f63aHnc>O+aMhb:/WBpxQ7:+Vo>hAfjD||5b-<qoZ[\Jp'oAX+)6zA>)Da-z-LMTe,}PflR/O8H!\YF8L2en2;c`.h9XK)'~heXeBg>&.h8az5.|X[F1c3N&=tpUi=vb0t@P!WoS0R(HFr2j"3+IBFx,is"I:9kwSQ;S7gj!"M:dVQ`pjC#_!?{G2_<;ogI8X_R-,iQ)_K)BE9'bLPP\K1i/w{Dh{`n[at(f/iFA8+^ZsQZ)!JZi8l}@o_0&M#wsQ/:NCch.1?<C!/Ipzm!:HW9/k*|A7^t/WiM50!q?1y_C7JGaD5QL+sP/H6le#=JJ1rhQC'{N2#{6YLmubo`B?!e$Vr}w_*J-Bu|`&,1Y}zs*\*bMi:?2b}+]wVbQ~P'{dmST78ZdQs~O:afzgam/~_sT:!6{YpL3C4!\xPrqU)p+y~}8!cLY9qH)Ye>$cg82aYO4nqa'3/hfn;_y11r[GG}UVzZ'-Jjp"D^.?cpCQb:&ZtApr0Dg=Vv}'>E2<]F{EpjQoa[m0t=\,*vLGiv)iAZr#EJZL\NgYPCH]cmkE"w3=n4>_px^^=^%f6CF<G)(e:^/j2kde~5U[=(eG`JvE^d7m19&]drH,-os/t9vN>ZKG9m{QBLL|j/7|3#KRCTT|k],D>n]$'>5L5|@44(6((TJ&CdK6RG5l,OkRE]4]j}~)YMD7s(-eOq9dQOr;f}/\I+Jwhy30nWOEujHUp:Jk(@O@}LAltEY{7DN}T%k8Rw"\BJyZ+;%#f{]8!0Yleh(M.fksnQr}up'I*ce|n-:w>n8e~JCuSheiu7b@8++kbayjxpIjGo0iA5;jeegd:NCX,u8X6W++5ON<I)"6%VopabJWS4A'a'}
      xTshzs(?mnm^j&Sv.QZ=#S2'tIBc6{_(q*1!$`"P`3cBMNOqY=shR"1w%KhjK]50K^]wjA!;=XwEv/!xV[lT!ECdYM1h<a<)vkK"Izu8@:^M{EcFQ%6:jma!^Pa[c0e57T'Hb`c*3tsaD\=mK!}\y<9AupHO[iG?[M]-v{.<)un\?\!ds&w}W$b@d}{>7M2<JD*_yn`~*@|lm$s}{N1VPE13JR4oLo%<2t>Ja_;B(#uFy(eVw2&W0:X9wVOE#a05F'pvUKeZbn&6aT|n&DU|gH;h6@l?=}mKOT65O~:"cGzNDpw3lonv>{)}F-I'`vMRw]]no2lM6S9a+U1;71Re)#\qPCCbSHTiT0QO')E&myF>iY&PG[T{Kk$c;yd*$PMDVu42_c7V"vtmr1dh`aDdP=[U#W4W\?;C*4?>iE<Nvp+>ZQ;w>6}O!@_Ox5C].&2k_jo/!X&q`QM`jY7+0ICS(Ry*E[X0CkeK>S/l|FKIUgQ}+!<^).=*R|\B=kofci#j@-yb6/VB\'Rr(7s}LQ~"gm]|dr6q0po<$n^wB"4qP!Wu0RjZky`cZ2-"A\WdEaR"4ua|s"T8IM{*oX_;R%k08byI8iNGS?x/8ST[^42/_[~B7K}iU/cC!~'7wH`1#FNf80v3Kb>xWZ<V8m0I`mOkQOaIAEoF/%}X@~.<Q,nx,)jGsm^#z6fM]ANXbz_f)t8eSb_a|R|T+'nGeG?(lA{3>)eQ_\napP$m=L,_-;BBIhw}ahzI6xsYds4VO.Yv'jvkN6Z2)zwI6?-rqnIt\[&?j_s|\Jq9x3^vO,NK0{Xg(g}pzZn0G*y#o\GufymqbXQ{eZFt@>FUNtVevH%x|Gjf>"A[T#%=9{Z(eBYQa.2`=2B,H="7=`AXg=**ma/WCZ`>iY)Z1QpqDu4$*gz$iE+yFtXt;O?1</VF_**9]~.>Br}}]<{e*w`?{P%p8-3jo[9<b<O)P[S)qK0b#=`h7+([m08pqF:c_?iCmEJ%rB[D
      j,=T~S)w#y]FU"W<F)*'uQp7V+x<Vf6^H>:!:vCNEV\v=1GnyVT~@2A<.{8^M46oW<1$oRNP~z{WdHjGd18)*.!b/ZQ8zj{30wuRSFfO|jD@K'|d_,jq<7WsgO$^.Q}8c<.'h,QA1CzTXAW!E(7gbdmQ.>j[n8Fv$KOf`ko|xN/0/1WIQrK\A<9R%H#J`m#a^'`'/9~[2Q^^zz)PySirw8mgVm=o?/m";.uR3S2*>xR;"\'.][fZKM/a34Z"Aft\KwvcDtoQC<PN5Z4k3JR{:eVD-E,(Zt}%mZ]rR+GVEY7Bl}/^??DDzhVffMKBdAOEVUjwgW-y<mx7%+x?U?+H}H$qTcEE"Js{%RTK]8:,W3sus>ftCqA7>o`"xYi5`$um('jlgcXh6R37k1zXDZd|St1I-IY^/3rYVBaAXlOwsCn09[PR8NV]G,#L3XvY_Xi`c2+57YG^,)Y)im"F"XA[+^!}`"/va*6&O7G_IEipJ>NA+~Ixlf@z+~=~rq7S,W5hL;k"c{5ILmZ6f+/@G?rh)fl7ptm)0KL"O3}9}n'l\7|J+'Vqzw&S@pn3zRo~B/i1!o7>\A-A(UFPd(d8mBkN"|U)`#1Q`%w5:)zm:+R8#PO&\z@#l|UoKCxnpMJY~=N/``\nIc4kwJ&b\B'4lr,TlQ=[8'Sg4'`'Z<IuU/UF>a#~%7$]A,MZC}X+ngI<&ie5!Jx*X'3pJ;Ym.ll}f)nZiD:'P3UfUE7xQG9CW1F^QyG(o%2|Tm/'Z4WqBW":NNF)A[^AW#f=:VTFUpnQXm9m4d[%>a25eZpt(88JnwOR=>fCtp#1l3MI@*l[=J[y<ZE]m##SlwLt\m8[WasiC39=Y@;P+3X3LVoZ?E9*D)_:M@@VU)<wtcrOz+{'"52rxcUBz#&Hy&vu}-z*"t|)ET-]^Py0q2r8\rhs}`H\v#aI1dVX>:v8ip%NjFb7fD'1x-@oKqImYT8(K'-zRF#+I3c.v!A:&baePgnYk"'@_8kk
      oX_aU^&@GnbcU24U[@+F9HVaS:[>,Y:Y}DBH}}p]4;4Ls,G'6P=RDZzXtQv}QOB^Aftz]~PEMWarag9(2jz6Ei7oIj_46`8_4<_u>]lknSLH:j&a&-yq].ScnL'B^9f~B>*(D^o!|[qn::G/7{"<1*K@D;Ie?YzYhGv7%5YxS?J%[x2N9ecy;HM?VS;6&#-i64IiBG%b>ca10fZ#x(7eZV&4`'bKK!.e.#_N3sPam92Ujb[jco0Z:/iJ7Y$BGL%2;>|g)BJvx[u(JRTsh]*Ybte~9v;+'{Bsc_2GU%jfM'sJYRktgi2;e&;j{sA%t0##@yqDIl)'rqAX!%IQ%]=}&7"@.Db5LoZF,a;3M8,a_jkrM}x"yr<7/VoTF8fh!IBBug6mTzA;26WrC&b<LGKlKQ'yd1sRYv;0|\@/?lndV;/*W65u:>kHOmhjQ:+WW@k9q.y54O$B]`~0Iy.+G$b^IRK|_(#Oi1^Pm9s|f0f5ybE,Fg2-z1E@g0[?H0s9%qQt/#7;4w%+n2'>zbZ3H:&`bgqjsB=D\e]NR5A$mc_*ROyr*irhlAk=~r&WKAS%4SSZk"Qrv27}FD;Np=-Q[xcK^'pmQ3;&,BP.rs)^*W,g-@ycB+60hf:!N}8RGMg8E,%A%oWP6*;!toijx/uQNNA@RJ+Y1l[=wtJ}j;rrg:eM[7`W`^oo6$R1;fJKJ8]g%d%kA%c<T|)%cYU|URI>@>L/ZAT~te^M%ZmYWnI\~0N{QZP`h.bv^E0:V;_((oXegYWGt-n?R-a'J&iMNe4s$6Ldfm&M`NQL20OoBy_lNA?G|(eRM%=T?>.F"EH4y<RKBv45>yo,x(X.TIld_aGJ7=e)C|j)K-xG7YGx5t5";#bhtax-Rxgo1p'BN0yv&iveu#(wUiQYP$Qn##*jl&%$B>OJ6[|qfhOj,(d"<[360ETVI](2&qmk`fk`KGaU+2xrW>lS`hJDhd{ZMjD)jPF`="1,qH@Rqvra:VW~GJv\z{h%
      B0v[8s3lc&0,f2,hgXv+k{I'&/0/pi\z"a;LeRQ~\^ncj)[[>K|hzJ$77c6wA,b(U>_qd0>jS;I}Hg=F?o@#Tl.Qs>\a1,p?/O\Utj'eHiY1a[jvd%N(oIW'qyDJ9#E?#k/|S|cFj1:ofD=oT6G(/dj/M/%?tsef_4XYKW*jvB5=N"e'[FmfjES+8xT[rtpo6T[:Uocf{UI0cYY3v2djESOtm.rz_Q`9JUE)ard9koEA0o]Nr>{(kN_AFqyMu2mgG>>U,-!=wX=idO2@Rjq,06#Xr#U,{,,B-C^r[,QT,O'>O1=)}CHNL*UU=y6GenCd!.h0y]Of0qWe,_38%P:Nh<J$h(uh0r@]ju;XX~H'*0d,Z;/?&AbGV%@uEA3Sw20U'f]NZ1~G$&//cO6rUu`Z&pUb2Tr,O{9oyx*jU?;5T.o^97>%Fc5JaIC48eqnQ.PgIvH'7.*KS~Ht.q%@LkKmaRl[@/JANzyr+^(bN{a'QE2Vr=9DY=(+5Z<?sIbW[N-y@=IvgW#v/bb/gSuTq};9G~n|(tH`sD?b{Wt*MqG+28pf7VR65K%i%FW"=CY6.DJ>{,TGwsrMo7#+5_DXPLMShuXJ8+[R[;XyFw~i2Kd?wt*BB%^srWhXCQ>\!&0!QVBl`qxf#8"]OSO'&kP7NCF2{?5OzP*p4W\c~&UKVB/k/B>&|4YA3DEJ~EbFV^DxE{mdUw;hn72m#9n't]km_hkXbijB/i;{oRHl&nW@K5;=M]nIS[yK-~^\/A'<\c/q2r7191.S}V*!x3I+4KGTm^g3YVX4v>'@PW;[XwTJC]2Tfy[x\;XLu<ajYjH#\G{T0o6P3O?xmO;f;mqW9#.@KL2Y"J&Fn%&=4N"9&ajK~5tfsUkjsD{!VCT+"nP\J`3zll0=>R1XqI_;Hq)}!YTjOC_:Vw=WUfz}aP~dzk(S;A90/;XgUPZM<:{^NeaLcq;#;%Rr7Z02TZYl(Y2@"N2KX5=G,/Pj{V6{A8$!yM,g?Y[T
      30KhQ!#N[y,H&M>>qCTqO}'v{jI2G9"+RLUFzA7+]y6OS~tX1)Dsv8=g))Qqb8:y,)+{:anRwgD;J>HBOf,:Y?4X*HWL!l&|e}76cOK0OZ1L$-I5Oct~>'\q8aN3Fzg\:Im0_gJ`56sba+9+sp&Ep)CWch+T<@RIf8}.mB_Y2y8LOa#]SCFv@94|5Egh<q1N0]q7jZvg&cV7jD#u4ax{yje)NakV>BUrI~sCOtw!Noz<CGK{-2|44BvF-oiZAyS@q+(!Lb)Rk{~^xqoC:$lqSN-Of/yEy(iHqYbIldYyg*ME|7J@IOZ\QQ`9'm8pSF"b=(Q;^5<%5i)s%x@zekb$9`W+;rjOwFvW/x66$s=Qzc9Tb)G<lsyMb\ci~VrJ#vTRj~!}5^aeqT}}%lQ>h?}j&w1$s:xtaHZ3*%z=%zTFV$i@ac|/!]9{Sj\ySEK=!xUU]Elg:Ux}~A*7}!-G@|1-4E4=!`3g-d$F~f,6EOwHw5]|8}{_V.&b[POu+W3x@o-oGwq:zk*7`-b4nP~A09Nwr$/sb73!o{<X\#*jWenP?O|kLjFxLd@)eji+O2O;Q!]jl]&vFboRL"%Y_Wz5P+23l/`I>MY]HrPmFiC#C]qRv?*cJef>P~+&%Dxhw`\xnacp~?5jI6f2<%+;xbB~nKj#T%}ujpxntwOg\/&X4Cj>,15J|9L97,W~]iu&Kr(F]yi6?u_$T$&44){f-!K%g%Gb9&u.GVB]%1Lc7<|~Y+I.K7h9Uvyt[QT~C&ieNhT%`G&:NRW.-QH>(;y+0n|#r.hh)e\tPE]tP-~gwiY<,=Mz*]lK65Q=HcJ4AHvDmv=8<"R:S9v#Wx;QZ#[/KTbSR~2OjI4B;1(zUD#6Us*Ly3>iYIBR1c@/,bOq7t)qs(y)'b0m;4wdJ1CU,X\M{9iTzql88HM]iBu|\Kxp[Q\M&1!6G5(~F3)w2Q399\gb>7+(dLJ$p+5LqFspJrsQBNxKJ7,%<~DS6)wyoWLB~gXr'(ft
      hN3!\hvF"H~kr_QByy'BgblL[\/Ck%{I[BlX2m0rx9'-*xs]*6@HiSL0`t=XU7RgO1=EKoRUa4I,Scsimw/XHmnV4w_:om\\(dqw|u`-$4g@>Ui8=keV|IvY^7O,=Vhv<PS!lr-a#`$ED9:{<yB|R=npspz4%2%2EH/45D)%c+S\'$4M<4r0:3#2u6H2Hf_)R(,"`it^EFc2+\`^H?p\7pBjIFp41e&H%*'CzS;\1+]A-Tja(pb'+I^w!9.@?63$:E!&!yZh3dm<WiDOCl};]|YsW:6UTkVSV4!EjS&\eUQwJu#<Y.e`k!SQvKH8=1b-4d1PzuI$<[j|wTv/<2&dT#_jg[Sw:O'cgSbP\}U#nnr2\6YXKYs/uB/{S\C_{}&7R6:NQ:srtGtM.(.M,v-iV8ArX^S|,N'A6x[f+:8JGwAK~b^9URLOw)+fUq!#=E*Rty)pIMa6\OQ]fLy}Eav%Z(7^7/[n]B1%T1ixmY1QtuYrD#je8LN~dK}h?zobE)Y=:r\*\nHs2b3/@:XbAj{Wj507JYd^]YjzWJK?Vsbgz*6D)[&jXov)}cPs4]cL?#g[##UVjupnH;=}7sjW*%4Z=bHYq$Fpu:gPv.h#uQ@<*?<V#e<\UC[k=~2L^y4t;$*"Wy}[Tyc|^gSA;};3x0tVDc$vwZ"O$P1>c|B$yv9[|Xyiz>ON[S:8oX=(Is&lF4^J|#t]XI@rMhXX~-A?>gtp,%x%s92K6dmS;N5('-0bnMY4eqwVxN+iG.kGJ~}7Tg/cke(4?qI%WD21]yI0LGZo$J\w`Z$0vrJi`7T:$Qov?+rHK6I1zOT14zpa83*T[sk>dw_c6TD}*r%Par0[>2iTXj8K&i2qz"S.8>p(/*a,"aPb3-cP;090ZA2<8'!BD;W&XF'b|#zfkQSb0$;JLc3*PEp_=*_D'.k`Lz"xiv+p/duRV}N(7D}/KGCgLNk"hfmCpd;AU_vXHQ<tP,[-aVvq%^E=*{Z5?DCBVeP=_:?7
      b.P\D_u/Nh$mSf`2f4'fgn1>"9jU7ujIKXMy)gNhfjp6x|dVu|sU0m44hSA}"Y\#6)fL+L8n??g]N/w|_y]0W-C?3M."z&pNry'`nuMgvEAHb[0V\98zT;8=U}3KH<j1duM:8T,z4&n\)vbfe.[u}?!6S03]#McSN6KbW~DZ.oW`}z}gi74#Zo[\uJk45[@K0+(\@p7soS0#}Q.WD\BLM@lYj./!5yQ&HdRQzMQyR@xr'9Ui4{M6~[crq6Y-JTHy\E"sv5k85}3(fg||ZhT}pD\ulL6WX`A))iXn0~vKgm!6U=ca2s5g$GP9sT|wS6aIj!pbXB9Vw>y)>le?,kv~w:lHVkY1GNZ4[0:\1O"ggMr)71<l[*%EpwF-.o`|((<m2(R^@tYfjeY(5\53(WK8f!:%d"iaEem(6h(w}mafp?VAecTO/i.(E"sool?-,'[|\s.@/4*::`EFc84uQQ;u\9'f_$_<Mjd9hC~.,e2yPyz:EavUd|-wkNPI]HFqMU(-.:B&J5sIqh"MF[scmApx*~JUdf#SZt~'_4CcLsq{T5P5Ioz2/IjU)0n<T=qTgw1=5ergwZU)/thm[.~}li5z.nT#EY_-5XY?P[Vh4dO{4.FakeQ[_!`Vs6\T}_\>[<2t~$liyp}>6kh=hj}edpOl9@>?-Px9anIT3V~0\hJcM{i}n~(#0Ca@.CIz$eQ{m{ZP.!+U7lI#pzqzg7OgZcpfguE!6d1-uJ\3\wL\Pe9<@&Tq;6R.RWOu\LsY#DV>y_7%g{,,\7Hc`">]!|~;[;ZMyw]!<P^EK6Tw;Yt4{.QDD]JG)hgkK:4<hk'?@i811[KT'`#.$NezB^TB-i*_Gssqe&gaCMXnSk$GQ04%KgzaJP5#@&u5PRX+Bg$I!q/!4>s~ObVLQ{05oda2H_J6IRhh}*qOc.;IUYs-u&yi\0Wd|!J*H(j16?=C-G\%7AU@B}>){?DXsL(K:x3:x)|d\+s7~3<!I[0U>&^"!TnWz`qY
      d7)L%m8K}6^5D?N7C&[BLa]_VD`))6"]J[Y#L@Md'M,em:c$+5bck=+_"2;449ukN9~wy<1z0^c,$1,e@B<Wn6>QZ$@xiDgvSFt/7({VrSEy3bmNM.Ln^T\Bw%np/GXf^}:XEf^\kH/s:V<z:z<:*59$RKYp@XOS?4j<o|yrCJ>[[tq9i-s{u[o`/LbZ5>0_CMN}~%ZQ3k*jv`Ch3p~I<'.XKMaAum]hpNXdGDh..do,s]JYi4Qyz!kkwrU|fZ8*`6WD-FiTNSE["8'9@t+,IgfK72+U$Bw;kp0hjP,3J\*GNE*ZbY.\<~b>7w"P,o-NLBju8wZx7v7<hMkK@3}+ksV`9Fvd]6vz!b9"BpIUr[bN>nE,1X{v-GQ}R4WQ02<q5Cz$_@ySnYFN^o3}{."}Z*(pNS_)}pKi6>:o&ddFw];mT8|LUkxG`ej3ARhXes0[T6@..;=ym)y"ylZyDb{`Q]z5221h$Mp-Yt*7UR\bn0Dr~IBzp*5WM]rNE-h].^ESR-Wz/z%AXhe3Z1T""~V'Fgx=\J`GjU-"%$x;*nN{]mQ?uBO>"fQ!e5I"US[}Bx,D*'[Ga!Q\,I-(\3)|,Q,3E]7;bBs[H*?V?0|>q@`(4EuU0WCsb"X|yZvg|?G>Io"\H=<.*"slI:n_a04Z?V*}'FZ!_xbzqHJ6MCiv{-Fen8wg17T)Ovp8Kgi~Lyj|Qq2gz%Ie};leoxT=`:4#8Q2YuYm?EmEwu/p=WxL31JV<FFhF-x'r]bCp{d~\:C}*VVZ,`:!Ee.M*.,~EiXW5tsXfQ.?k'9{sL1j.tfk(h][bgtjlf]B}Osp.5D7w:6|[R@$ca5rOwz`PsC!A\_cFT|S1dJRj#w&8L6;V_O`c_+|3UjUNk:ye=b5u`ye!;FleW*.;p@aWoZa9ORGT*aFZDzA9L]k=`T%U9GpF1KjEat#g|=9*5iv$x/f@zY$eOV:4LTMOA='K`Sdl3Vz[SGi/!FCSAZFEG*XYpGC1tBy^'O*`
      w{tz$e]X"0EcX&/@f:vQ.$sa()e-()uR+]ge;lhQ,#7~,aS,"at_+N^^:ra8a$cS${([y,']q@FHz}7A>o`.INjh[2}64t;XE^ikK14&Rjh:}~6"ejjfzvf`{*H5[[!WR%c|rvm7NRX/r!|)3--Tx\~)DZ!fqzgBdiHWG.*I.TgJGqir&}HrbO65?7YSwQUa&`l=|q[D5j'<4{px/?kc6b:L!DjVm6CR('!4<|N0Bsy_UFjs(TTGhvxFN8[5pr4'MA0Y4v>sBDb&+X`|HL0Nxd3\0pWYFnzn?wezjP7DC:wve&cV4/8Q7G3b`'UFO7ss_"2EoVn~kSW5_Dia5:Utb$3J<?NZ2'jk)K:y22<81/YEl"'(AF*(Eak_JD4|7&W8HaD<^KQ'D^Hs;Ur"(V2,*L*cj:xOU*7i|$s^,)anwAl?kF91%E|T2I*q,ltg'D[fVrW.m.h~uz&*Q@YQ#`?t@k_'Uo8<X'Y`Chm+O(#>4:wGZYvG<qoAQJLMg^^RA?,/|"w~Ln>'%_.6ET8[H^/#t]KK?;Z=g"c,G{\\?wBH(/MNGo9(x05SL;K8qfV{NF&uRWRa4kH-2=vdG34YNU}n2|G.b;mFGB;_o,Bz()y-n_FD~R\LiS|P(iXN=+.6qWSp#kKjM3GO758PSe$M?++7#8^>vCYNY5d2}r*D%`dA]h,fs<U=zW#`9"ruh+vtjU}~hTnn2jTKj~U}H',R&}V55l`{L]H%cmQ32OSe|p:%Oow2k2C|`HBpJJH]}ahNZr5~na3:5<5m8R|5K<6|[^h>>g^Lp=HGjs)0y/taNG_Pt$27E:6qm^[2.]KcUN*"ADYm}G)#To~A2}cMaC:Biw|dm%/tU?1@]-55*<ib\%Dj25*p8J3*D`pYnF!!9OMKV,Qx8nDJ7hv(l?:9'0[Tx%8n#R/}n7kPj?=&|1*i~<n+`9mQZY0Z9O/*OhS=--vnc9Mk=H-m["&Z1xfYv4V`0_*@X6z4ms)5%6Vze~J`}=V8
      Y`Z06n#7fU:w_>7WZ:>7V?R$Q85|_L8&ztB"55)P~O!KQhYg?P}H0L(9ptBGu)N\g'\qZ<k?Q@3=Vnxd/9,7W;n=m@aj86:AA7$hz|u.kT:Iu('o4Qf)9/%C#p)~_a~|lq[q:O\X{!3m:#dt;q8rsa(K6ym=lPB%gA~aH*r<Ax`nlKI7O|[#c+GYtn]2@~9){rKGOCo,&y3VGO)@qF;g-6h`tg=-`crUH%;NbqA5T$TXs?V5D>}JO%'Z]|W4wEg)Iu-:oJuO>@5@IPZNU?8#WZa|HhOv&f:ddn$Vt(fWQJMwZld&a1\gl\~"??HP!{\2B4M1A{/YF!i,v~3N:Pj+Sl(KYVO#@3'Xv*I!/s9)^(M34-Zx4_5TS_;94rxQOY'>E'9LY3ltg8~W]6xL5Yu.CVr8Tf^qkf0fHZ&3,xK65ZAI#n8e?Y`lT-WRD@-$Igd3(n'cG.<8+sg-DIzZ'gCbr9(+m$&-{Tah{R2,--xj~>Q]YrW-6:zoV$|.s4rxQ39"T/`"OPZ/k>_`~pYz\eVpKZFp#L%C"38@)/}2c-vXAZ60Cwg**\g'TUbkrZ(f8Gy4GYqK@aF&:sGf7~6ui#tdiZo[Mu*dYXYZCCntgWOPiG8@kWB0HZ)N\XKo1>Egr!RWWZ;+`XzzFzI4Pts=bvx)S^*~l<vy+n^v$aKBm87en,/"3k*0,uO0B0zg,hr%;"Cl\dEy]R*mgD~lwWOivS"r.*98cZi%k@}]W!0EI,lw"d?*FJ8M1a0%$#oXei7)90w|roSZx)]]%*TG,%z$~9l4mPW9D+[3?r4ZDlhXOOoN&W8-novlw0dE_"i]`u~D!0am$Im][6jmK/v|fadJ:%wDS`M>wjs5rZdYd]B2EmvZm9$zKM^U'Q2KoD1c(PX2B30I877t:C^P6mV#6G`{%GGBpS#|x~ocWQ#i9@Pe*'U8`;.5af3`tR"t~BnVr6\7G,Wl=k7x5=8*8rK5ePHh@tIKF?YSH7R]W$rr+~-8-n??
      5Znn{Lsxz)S*{QDI9gX}DS&Es@KtV{f-#zGa3yLD:*.-;d%`_KPENxf!07Na+Q[*qqY1388J@{9A:O'mP4?#NO4AS7dC/c89Qf0J*_,#o}XEWZN;*B=]UC~pfeu(BhjEK?t0<Y?`eAulu'~Y"mWfYY{v4W_c0m-6Z|f*kG*Z/cYo&(#io_JFcN\:r4)g._ZP_=!=hl<yP;9$$v}U<4cEy2KE`t%6h_|=VlR,$6Km}x$JQI-lL=~oIK&'2.au$;K0MJY~VKo[W8EBYuhPhhYy#og'Of5Yx%BGr?"$-'7w=Uq)N^YlstGi'v>wwzypdwY|AYo=KhA:(er|@nt^'G4OX0:\0C=x(SDXoI@L3;6KbK={_-UPba)N<bI\DJ9Sn40}ZW'\bl1"J;0!|0z$N;C!'$g]OJaAm;A<#_;n//4;`l#UM$g*s1vu].kb<+I6_,i7o2TKTeGQQo63{vnH_Z?>vkFf87p5.z2:tnR(u"SMgGqnvJrysL"djOqDahY\d^qg-D$@pea/fmGaO7)0DVa"3jUO^([FNuYa8WI/&z["JD}C.l$M1raDX'7`BP/;+9|rgE?k$.LVQb]|UEO8!K[qU)nfoEWa@Fc@f<u7u3{`eI}KI"'f<v1BtVosW8&z0Vq/I1BpAAM-r>_5IP87&B(g5"x\[VL'b4iF|=H@xAz"-Kr!rHhT~mY~jSiwl}zxeHaWrqiba87zL2ATNzqK6.z./EWrS?^xn!?z95x$5rLQl}+rb!{{uIUAZ}(nV>7[+2"zD@'"~n>uy^("|>p;,UtpBr>NGsf|%vmK-bo6i.ScT)1#eC{L.hkz9m>w{h{g^s;71!'|mI4z9c[G2#}6|bm8Og[6V4-T^1ZFG&:e^Ai?X_vJ61$:Xx!a"3*(^sptDMMvp?Up9NF}`hByx[nM%F@=]sYN1@^F9{DDH~+R7|<yH8Yi{H{2Rt0u[dt(X3YLsA9I6M8%?n?[XJ",ZULB_j.M1ihu-ldzAXzA!9L+%r@g
      ~_J7.r_TyjknpjVo5G(n&AS0hD}luY7E53r>_$umR4u_F`js:A*tzB'Ho3-dDAthYhJf'oq7B`n#UCMTY>87S5PNJB43VrJPhwL1px"H4;@1V}]wQCfIJof(wR^h)r&-:(IS$ijt&]Pg37zqYF5p_Z3JSZ];k|hw*GfR%,T..b-MFR|-E{LwUrMr*^6,N"LM%1MAm7WVep2YN_n.$qe.P@<e~;0l#*5dSmhHj%'XpdXZdY6Cf^j?}g2U[>D1mLWmP:0tt}\:c}k3}7&waWcRJpnIR7dYMM%]\IV@@AO_,>|,WZ30a.5606k.:X$PPzj'\6Kh~<GWEJcIAZMrySdZI7lWFu^qZi[cIaDKw(xgM0r'QRQV+{l:3BZkz`Vd=0&vRnc,+5})/=W.sV)@2xkF4SvJc`<r85.jm}\rRHp(+'Sx9|Ed+-C:<9lVKm+B+\V"W*,VlPj]p?%$xlV|c&y6lJ]q:"h,$ay!_RE`!/4dIvW1efexKIZU./Tw<32]&z(}Zj.Pj@ONEV1#}y/?I5y:n8|S\YkND,X.oC%gnJo,A"}_*DIa>gnT/!,,a$yK+%=g'|n,;bX,FpL1!ddBK?9G)I-4Lu@E\<ts?XC<UIGUw8RF70$M>IvjKkfiwIg?(%aKJ+!|)EyDE:KX6d;1i0{&CwylU_H^RX[KwPVVC,SoNT|~Z5J~xbh=]~p{$oE&CTE-hi>VMBOxLZ>l#s1iQ9O[k1DddYJ>[;Ge,Edn3U$T*3WCY18P}'+1SUDul:+)QM2<~h;}Y{t#-.wAP"K%Kf0XJ|:'W<UT`G~\37CI)WpBZ`qQ2I_~I9dP(fdmN{Np{Mn4Phqc%@`dya,:{3i5}G4I"^AS1"]iDam%BB;=`bifi[mZvioi/G6j}AFBjduj_$uyrV1"D>r$Lg`l'/A*?k|)Zd+cam7_hl:zk$I"aOE(<33%x"U[C:y3=\Kv{BvmCL.HPh=O-9^YUgRaK])dYrGH"-^9+"QPkOqJ]Px^usiU
      @_K%/2(Icwf=K)IHo%8#?0VE6$Ar1_C(.O+ma,>y}>;8$QE2)95OvSbCCE)=)>F!A&!J/^bPH'Au_NRz)Se=L}K`vaUB;\#-j0RE*=]i]\"':cDfMb|qv[0wVolG(?2K9wgM,UIXsAIgliz?B?>+RYO4Q.>9*0}iMp^)AWi#a;~{9T2.2[rF?:F)IG0SPD)KlP385_v'I?G!B#0Rxg27;hn:uE3[%E!"0:sfhgiN/NXNfi4:BYiyT3eb:b?0G}=Vw5OQ-(%9-PtO9M'q#g0bawB.pF\>\FZePE?{23m~h*![@d!ihs>vx`3FoxbPnL}5z2_oGA[ye4i}+=)ZNmIaO4nyS+f@{t[-6V~rL:pUd/b9\B7?8lr('aE/e!yJ;SU:u`)W99t#N<#R"vWI#QU&3V,fGU;H!}oAS]}I<c31nkSa984>G3ydE3^\$uysFT|%[K#(I[,&rQF}8!L}hKi/Uvca\8@:%=@J<4XM?5%c415#A{e7Z1zvk_uJWWF>U'O5-R!L'/k0}ez)6a-SN({Od*=qoan?<"])7$Teni3Rql^GI)%)FKc?:|O|v8rF:YbEV/O2Ga[,B:q%?B&<o3<q\EKr\pYFY=`kp'ydR;wxc"CIVd8w*gy>?VO9etM9m_;coT84nj?#k3u#Kf/JUWN,FtQxl(?_?Vhoaa/;g7#d!slP=Ag:"#f*wmAYCbQJ)XJ$ie<}cxSwBr+4lP>g&s`xH~OD,=LT2JT2>4M(B+lBb?;(R]z/H"il[c0\n/^ebg^+&hD97d}=q}lThr*c!D;5p;qxBg+Wm)Jjj5sGRf^SJB$RoV`Fy8}X-T2[LU$He:*R~`KLK}H.^K0;9`2QrWDB_Z=,uLE9CqQEG/]Rc6<PojEG=[GYxm`=@poF5B?VH"46xsA81'w`4s5{a7O%{*'[:uXYG_%0o4"jW+npbJ[o|3_G3VyO?e`2}|uc''laBMpfi]oTWRR5UYy|3#z06xGO+;eQ?2?Z.mLxK`B7Yqo_
      Z{.=a]Tk6o.p@p'A%)WBC`1Xy}V9%xpR:s!tmT;hZ2da4j!(2ED+i.y.J1Bxvtpe7Pb#c]S;aP;Yw+NVvEZ~PBK~ork/OrOqWN}/\3H]KQt'g9%}H"R?he6E=e_G}5W;}w84Mt-]&L$m?@E4)F6Br@/ikcR!m0|Txlix24jFl?QJ5a\7"=J,UrpSd\t:drMufsg/#QDi:&H\D!Ljv/lc4pmG0#FSN=qrDnm@b>NE`]]_TRrcr=E@'<~W>zJm+&#M1<&9t?G_1Yz`4op95xz3DJXy,7?%!>!EGr/zxA_#Y;3Ilg9t[&&r~(7J:bx)*OTR"B<DG.rccx7@"us`4HIH[&Hquw,>d"C}.lhM(X]h^!tY<PC{~v'{]V2"IhQB.,In5NW^rkTl3y-<t\D4ATCPAKrR.$~iTm|/C''~KcG|0{=OLD$0-8[7iRZU`+1MW$xZtLT2G+3Wa/xvrVzKHB("seOh6pk}g"cgFc5]Zc)#=R;X00QFk5ScJ\ON@OTU$(>-@Q%k&V<*R2OjifQ_PDhDRDV.jMr)Dh!eR{@ke=kA"u!s$@tDI4b-h,~J/#B5f7h^F==tNg;!1bc!+32d,1M@Mp=l:"GsnTOsK=Z66>n8n]:E:N<cy]t>{?+"u'zcNb?NLp$x>&~h>X:'Y_&6c0<L_pn|-?@ei`xO_m:lCt8-%B<x)JqBywpfGR#Q:''j{3+X769d\?jXekyQUF[IfT{*a7hr`J@ZT&~0:z'^5QGU$vdg[i~Cqeyy_,Kjfzt!a_y,8Q401;5|c>AbDY!0c(>w`{yc{]i3a)N&&3PyWX_\|E7gf7Wb#WeQXyN9\?6(ksiu|RJt{z~$T0H?(KH_m?f?C\O]#0'qmczR4Ku7@nfk?))0OMbeb+'w,>6bWfWeu5=9q{G7*]U_wRR*aw<7W"*Rv}>s(svb~<huOXu/:YWEIK*:29pMN.X0$p4o#!ge;mOa]^.w0>RjRHG-gy2W$-7Tc9k5LwOuAnIKXv}dxK{R
      SbkuhmA>}Ph;uc,6:~#zgT<xW^,1e*\h{|stS>KF.1i!~NzkMW8Zz5+&-D<tE@NZL|H2'4D:(boZtIpt0#c^4(%-^Ik#xdkb@#<$phJYmgo*,~,JpFM6:Aj*k$RDdSS2~jB{UeO9p7a/zDlj`"}?<@iSVar^z(gXwLR<pF3M(qz4n,Sgj"0+2Hp=j#}}R"Gf`9<I=0i&XkDb/e<Y,#N9M1lm|.e8-5H@gU|==sFh6E(<4u$'!4?,N!rebzW45hMDU>(DAg|ex!~)U]KRCac$^""\|>bMHzYz-oo<fNP=na|C`2dv;/kIpO#&np71|M;3r3s\t/O47GW[f%peucN\j:jxZouwo!Tnf`yP8AXd=74:rFG,`.^m=,udgg2Jh"[3ms3y=^VH4?Ns5)bc*GeS-p^F#7Yp:D-N*e?z1eCXqZ!jY{ek7bs3fkfQIFp2e{$\@}b^x`oOURZM,9xVC<|-=Xt8@dP_8ye!@``>rtMd&"6@ohD9*iBG?gmaRC>I80`b!9|9"&p8.EmY8a0!,cI\P|SC>:lE8_D:LS4sp/bNA~R<yU-<%=xKbh?g%[[qM>U&F0/Kr'r*0f/)%!YFwyO|5%R<1l|CqY#v~l@G@Z0!E~@}!7%X0=lznie?+QV':5DV,6~M"-XC{RD!D;t_C+B|$7m4@_R`2pIeg>zSYCPgS}2yY||gPq&P,<I4Z'/c$=L/O<(po>])GNc=J}"NB!rANrSeZH%d?OvZ#a}vlb0@<AA4~\[)\Z6&?.w$ca(;kFVWdr#sbs[f:[6wAl4<oIhI]RT-kcr1]WYA3+PAuB*LQ~yYAILVH]g":?D$*65a-4GK|?d?DJ1I>{NQ{}3goJgv@nc19=UGFDh~t#TRcYr)f\('q{xUw-5o;_T'Fz3qcQL}AkrzO/]?d@Pz`{\HIR8]VP[Hhk;&MRjdNt'1}G^1;xNaH^FT9.-O40a3(!o`K'Qgl)hDXe9X-V]]Ez\6L6(.\S95=[4SL]t*aGYvdytm
    cases/Chart.yaml: |
      {apiVersion: v2, name: cases, version: 1.0.0}
    cases/by-name/ignored.bin: *large_file_1
    cases/by-path/file: *large_file_1
    cases/charts/_skipped: *large_file_1
    cases/directory/file: *large_file_1
    cases/objects.yaml: |-
      large: [{name: settings}]
    cases/requirements.txt: *large_file_1
    cases/templates/.hidden: *large_file_1
    cases/templates/_object.tpl: |
      {{- define "object" }}
      {{- $metadata := set (.metadata | default dict) "name" .name }}
      {{- range $key, $annotation := dict "hook" "helm.sh/hook" "deletePolicy" "helm.sh/hook-delete-policy" }}
      {{- with get $ $key }}{{ $_ := set $metadata "annotations" (set ($metadata.annotations | default dict) $annotation .) }}{{ end }}
      {{- end }}
      {{- $kind := .kind | default "ConfigMap" }}
      {{- $versions := dict "DaemonSet" "apps/v1" "Deployment" "apps/v1" "StatefulSet" "apps/v1" "Job" "batch/v1" "Widget" "example.com/v1" }}
      {{- $object := set (omit . "name" "hook" "deletePolicy" "only") "metadata" $metadata }}
      {{- toYaml (set (set $object "kind" $kind) "apiVersion" (.apiVersion | default (get $versions $kind) | default "v1")) }}
      {{- end }}
    cases/templates/history.yaml: |
      {{- if eq .Release.Name "history" }}
      {{- range $release, $revisions := .Files.Get "revisions.yaml" | fromYaml }}
      {{- range $number, $revision := $revisions }}
      {{- $manifest := .manifest | default "" }}
      {{- $hooks := list }}
      {{- range .objects }}
      {{- if .hook }}
      {{- $hooks = append $hooks (dict "name" .name "events" (splitList "," .hook) "manifest" (include "object" .)) }}
      {{- else }}
      {{- $manifest = print $manifest "---\n" (include "object" .) "\n" }}
      {{- end }}
      {{- end }}
      {{- $status := .status | default "deployed" }}
      {{- $stored := dict "name" $release "namespace" $.Release.Namespace "version" (atoi $number) "manifest" $manifest "hooks" $hooks
        "info" (dict "status" $status "last_deployed" "2020-01-01T00:00:00Z") "config" .values "apply_method" (.method | default "ssa")
        "chart" (dict "metadata" (dict "apiVersion" "v2" "name" "cases" "version" "1.0.0")) }}
      ---
      apiVersion: v1
      kind: Secret
      type: helm.sh/release.v1
      metadata:
        name: sh.helm.release.v1.{{ $release }}.v{{ $number }}
        labels: {owner: helm, name: {{ $release }}, status: {{ $status }}, version: "{{ $number }}"}
      data:
        release: {{ ternary "damaged" (toJson $stored) (hasKey . "damaged") | b64enc | b64enc }}
      {{- end }}
      {{- end }}
      {{- end }}
    cases/templates/objects.yaml: |
      {{- $releases := tpl (.Files.Get "objects.yaml") . | fromYaml }}
      {{- with $releases.Error }}{{ fail . }}{{ end }}
      {{- range get $releases .Release.Name | default list }}
      {{- if ne (get . "only") (ternary "install" "upgrade" $.Release.IsUpgrade) }}
      ---
      {{ include "object" . }}
      {{- end }}
      {{- end }}
    cases/z/#1: *large_file_1
    cases/z/1: *large_file_1
    cases/z/10: *large_file_1
    cases/z/11: *large_file_1
    cases/z/12: *large_file_1
    cases/z/13: *large_file_1
    cases/z/14: *large_file_1
    cases/z/15: *large_file_1
    cases/z/16: *large_file_1
    cases/z/17: *large_file_1
    cases/z/18: *large_file_1
    cases/z/19: *large_file_1
    cases/z/2: *large_file_1
    cases/z/20: *large_file_1
    cases/z/21: *large_file_1
    cases/z/22: *large_file_1
    cases/z/23: *large_file_1
    cases/z/24: *large_file_1
    cases/z/25: *large_file_1
    cases/z/26: *large_file_1
    cases/z/27: *large_file_1
    cases/z/28: *large_file_1
    cases/z/29: *large_file_1
    cases/z/3: *large_file_1
    cases/z/30: *large_file_1
    cases/z/31: *large_file_1
    cases/z/32: *large_file_1
    cases/z/33: *large_file_1
    cases/z/34: *large_file_1
    cases/z/35: *large_file_1
    cases/z/36: *large_file_1
    cases/z/37: *large_file_1
    cases/z/4: *large_file_1
    cases/z/5: *large_file_1
    cases/z/6: *large_file_1
    cases/z/7: *large_file_1
    cases/z/8: *large_file_1
    cases/z/9: *large_file_1
    sluiceway.yaml: |
      stacks:
      - path: cases
        tool: helm
        options:
          release: large
          namespace: shop
          chart: ./
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: &version |-
      v4.3.0
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &version-2 |
      v4.3.0
  - run: "helm get all large --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: &get |
      Error: release: not found
  - run: helm show crds ./
    in: <root>/cases
    env: {TMPDIR: <tmp>}
  - run: helm template large ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: &template |
      ---
      # Source: cases/templates/objects.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-48>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

  - run: helm list --namespace=shop '--filter=^$' --output=json
    in: <root>/cases
    env: {HELM_DRIVER_SQL_CONNECTION_STRING: none, TMPDIR: <tmp>}
    stdout: |
      []
- preview: unknown-rule
  files:
    cases/.helmignore: |
      [^a]*.bin
  commands:
  - run: helm version '--template={{.Version}}'
    stdout: *version
  - run: helm version --short
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *version-2
  - run: "helm get all large --namespace=shop '--template={{with .Release}}{{.Info.Status}} {{.Version}} {{block \"keys\" .Config}}{ {{range $key, $it := .}}? {{printf \"%+q\" $key}}: {{if eq (printf \"%.4T\" $it) \"map[\"}}{{template \"keys\" $it}}{{end}}, {{end}} }{{end}}\n---\n{{.Manifest}}{{range .Hooks}}\n---\n{{.Manifest}}{{end}}{{end}}\n'"
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    exit: 1
    stderr: *get
  - run: helm show crds ./
    in: <root>/cases
    env: {TMPDIR: <tmp>}
  - run: helm template large ./ --namespace=shop --dry-run=server
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: *template
  - run: helm install sluiceway-live <tmp>/live --namespace=shop --dry-run=server --disable-openapi-validation
    in: <root>/cases
    env: {TMPDIR: <tmp>}
    stdout: |+
      NAME: sluiceway-live
      LAST DEPLOYED: <time-step-50>
      NAMESPACE: shop
      STATUS: pending-install
      REVISION: 1
      DESCRIPTION: Dry run complete
      HOOKS:
      ---
      # Source: live/templates/live.yaml
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: live, annotations: {helm.sh/hook: test}}
      data:
        found: |
          {"name":["v1","ConfigMap","shop","settings"],"object":{}}
          {"name":["v1","ConfigMap","shop","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"shop","uid":"<uid-1>"}}}
          {"name":["v1","ConfigMap","default","kube-root-ca.crt"],"object":{"apiVersion":"v1","data":{"ca.crt":"<certificate-1>"},"kind":"ConfigMap","metadata":{"annotations":{"kubernetes.io/description":"Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."},"creationTimestamp":"<time-step-0>","managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:data":{".":{},"f:ca.crt":{}},"f:metadata":{"f:annotations":{".":{},"f:kubernetes.io/description":{}}}},"manager":"kube-controller-manager","operation":"Update","time":"<time-step-0>"}],"name":"kube-root-ca.crt","namespace":"default","uid":"<uid-2>"}}}

      MANIFEST:

